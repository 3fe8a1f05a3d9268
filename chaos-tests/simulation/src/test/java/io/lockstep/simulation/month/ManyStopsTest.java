package io.lockstep.simulation.month;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.statemachine.engine.protection.BackstopState;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** 80 perpetuals with stops and backstops, in virtual time. Each response takes a second. */
@Tag("long")
class ManyStopsTest {
    private static final int POSITIONS = 80;

    @TempDir
    private Path directory;

    private MonthCell open(Venue market) {
        final MonthCell cell = new MonthCell(market, POSITIONS, MonthCell.SECOND, directory, null);
        IntStream.range(0, POSITIONS).forEach(cell::addShard);
        cell.startGateway(false);
        cell.awaitComparison();
        for (int id = 0; id < POSITIONS; id++) {
            cell.buy(id, StrictExchange.COIN);
            cell.run(2);
            cell.setStop(id);
        }
        cell.run(70);
        assertThat(cell.positions())
                .hasSize(POSITIONS)
                .allMatch(each -> each.backstop().state() == BackstopState.CONFIRMED);
        return cell;
    }

    private static long closedAtVenue(MonthCell cell) {
        return IntStream.range(0, POSITIONS)
                .filter(id -> cell.exchange
                        .account()
                        .holding(cell.exchange.listing(id))
                        .isFlat())
                .count();
    }

    private static void triggerAll(MonthCell cell) {
        Arrays.fill(cell.exchange.ticks, 949_00);
        cell.publishPrices();
    }

    /** The order limits are 300 in 10 s, 60 in 2 s and 10 a second, of which the gateway uses 90%. */
    @ParameterizedTest
    @CsvSource({"BINANCE_USDM, 1", "OKX_SWAP, 3", "BYBIT_LINEAR, 9"})
    void shouldSendAllStopsAtTheOrderLimit(Venue market, int seconds) {
        try (MonthCell cell = open(market)) {
            triggerAll(cell);
            cell.await(seconds, "all exits", () -> closedAtVenue(cell) == POSITIONS);
            assertSettled(cell);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldSendADueStopWithin15SecondsOfATakeover(Venue market) {
        try (MonthCell cell = open(market)) {
            cell.killGateway();
            triggerAll(cell);
            cell.startGateway(true);
            cell.await(15, "a connection", () -> cell.gateway().isConnected());
            cell.await(15, "the first exit", () -> closedAtVenue(cell) > 0);
            cell.await(15, "all exits", () -> closedAtVenue(cell) == POSITIONS);
            assertSettled(cell);
        }
    }

    private static void assertSettled(MonthCell cell) {
        cell.await(
                120, "the end of all backstops", () -> cell.log.state().orders().backstopCount() == 0);
        cell.awaitComparison();
        assertThat(cell.positions()).isEmpty();
        assertThat(cell.shards()).allMatch(shard -> shard.scope().cause() == null);
        assertThat(cell.gateway().venueFigures(cell.time.nowNs()).stops())
                .as("rate limit responses")
                .isZero();
    }
}
