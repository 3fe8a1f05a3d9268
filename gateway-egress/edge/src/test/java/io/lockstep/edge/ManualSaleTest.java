package io.lockstep.edge;

import static io.lockstep.edge.StopCommandsTest.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class ManualSaleTest {
    @Test
    void shouldWarnIfItTakesAStrategysCoins() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        final PlayDesk desk = new PlayDesk(cell);
        command(desk, 0, "strategy", "STOP", "maker-btc-spot");
        cell.tick(cell.nowNs() + 1);
        command(desk, 0, "submit --shard 0 BUY 0.01".split(" "));
        for (int i = 0; i < 10; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
        command(desk, 0, "assign --shard 0 --to maker-btc-spot --quantity 0.006".split(" "));

        assertThat(command(desk, 0, "submit --shard 0 SELL 0.004".split(" "))).doesNotContain("strategies");
        assertThat(command(desk, 0, "submit --shard 0 SELL 0.005".split(" ")))
                .containsPattern("takes 0.001.* strategies");
    }
}
