package io.lockstep.simulation.month;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.lockstep.codecs.log.Venue;
import io.lockstep.simulation.world.VirtualTime;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DeleveragingTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldBookItFromTheStreamAndInOrderFromTheHistory(Venue market) {
        final List<String> story = new ArrayList<>();
        try (MonthCell cell = new MonthCell(market, 1, -3, 0, directory, story::add)) {
            cell.addShard(0);
            cell.startGateway(false);
            cell.awaitComparison();
            cell.buy(0, StrictExchange.COIN);
            cell.run(1);
            cell.exchange.event("deleverage=0.25", 0);
            cell.await(10, "the first fill", () -> cell.shard(0).position().lots() == 750);

            cell.killGateway();
            cell.exchange.trade(0, BigDecimal.ONE);
            cell.run(1);
            cell.exchange.event("deleverage=1", 0);
            cell.run(1);
            cell.exchange.trade(0, BigDecimal.TWO);
            cell.startGateway(true);
            cell.awaitComparison();

            assertThat(cell.shard(0).position().lots()).isEqualTo(2_000);
            assertThat(story)
                    .filteredOn(line -> line.contains("  fill "))
                    .map(line -> line.endsWith("DELEVERAGING"))
                    .containsExactly(false, true, false, true, false);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BINANCE_USDM, 0, must be",
        "BINANCE_USDM, 1.1, must be",
        "BINANCE_USDM, half, must be",
        "BINANCE_SPOT, 1, needs a perpetual"
    })
    void shouldRejectAnInvalidEvent(Venue market, String fraction, String message) {
        final StrictExchange exchange = new StrictExchange(new VirtualTime(), market, 1, 0);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> exchange.event("deleverage=" + fraction, 0))
                .withMessageContaining(message);
    }
}
