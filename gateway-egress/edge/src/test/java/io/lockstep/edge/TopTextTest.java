package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TopTextTest {
    @Test
    void shouldShowTheCellAtAGlance() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        for (int i = 0; i < 200; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
        final TopText text = new TopText(cell.history().profits());
        final List<String> lines = cell.ask(host -> text.lines(host, 2));
        assertThat(String.join("\n", lines))
                .contains(
                        "trading UNKNOWN, last ACTIVE   member 2 is the leader   Binance spot account: gateway 1, Binance futures account: gateway 1",
                        " s ago",
                        " USDT, unrealised ",
                        "BTC/USDT at Binance                SYNCED",
                        "maker-btc-spot RUNNING");
    }

    /** It stops new risk, and nobody has halted anything. */
    @Test
    void shouldSayThatDisksAreNearlyFull() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        final TopText text = new TopText(cell.history().profits());
        final List<String> lines = cell.ask(host -> {
            host.state().disks().heard(0, DiskSpace.LITTLE);
            return text.lines(host, 0);
        });
        assertThat(lines.getFirst())
                .contains("trading UNKNOWN, last ACTIVE, REDUCE-ONLY: most members' disks are nearly full");
    }
}
