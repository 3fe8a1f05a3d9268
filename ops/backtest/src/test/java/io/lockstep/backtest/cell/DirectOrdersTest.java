package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Holding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The short way of market and IOC orders gives the same events as the gateway. A long latency sends every order through the
 * gateway, and changes nothing else on hourly candles.
 */
final class DirectOrdersTest {
    private static final long SHORT_NS = 3_000_000;
    private static final long LONG_NS = 400_000_000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"futures, 1", "futures, 2", "futures, 3", "spot, 4", "spot, 5"})
    void shouldReportWhatTheGatewayReports(String market, long seed) throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        final StringBuilder rows = new StringBuilder("timestamp,open,high,low,close,volume\n");
        for (int hour = 0; hour < 300; hour++) {
            rows.append(CandleRun.START_MS + hour * CandleRun.HOUR_MS).append(",1001,1020,980,");
            rows.append(random.nextInt(980, 1021))
                    .append(',')
                    .append(random.nextInt(4, 60))
                    .append('\n');
        }
        final Path source = Files.createDirectory(folder.resolve(market));
        Files.writeString(source.resolve("XYZUSDT-1h.csv"), rows);
        final CandleRun run = new CandleRun(source);
        run.capitalUnits *= 100;
        final List<String> direct = new ArrayList<>();
        final List<String> byGateway = new ArrayList<>();

        run.latencyNs = SHORT_NS;
        final Result first = run.play(context -> new Taker(context, direct, seed));
        run.latencyNs = LONG_NS;
        final Result second = run.play(context -> new Taker(context, byGateway, seed));

        assertThat(direct).isEqualTo(byGateway).contains("FILLED", "PARTIALLY_FILLED", "EXPIRED");
        assertThat(first.money()).isEqualTo(second.money());
    }

    @ParameterizedTest
    @ValueSource(longs = {SHORT_NS, LONG_NS})
    void shouldKeepOnlyTheLatestHistoryAtTheVenue(long latencyNs) throws IOException {
        final CandleRun run = new CandleRun(folder)
                .hourly(
                        "XYZUSDT",
                        Collections.nCopies(5_000, "1001 1020 980 1000").toArray(String[]::new));
        run.capitalUnits *= 100;
        run.latencyNs = latencyNs;

        run.play(context -> new Taker(context, new ArrayList<>(), 1));

        final PaperVenue venue = ((PaperCell) run.cell())
                .exchange(run.cell().engine().shards().get(0))
                .venue();
        final Holding holding =
                venue.account("account-1").holdingOf(venue.listings().all().getFirst());
        assertThat(venue.orders().tradeCount()).isGreaterThan(2_500);
        assertThat(holding.trades()).hasSizeBetween(1_024, 2_048);
        assertThat(holding.all()).hasSizeLessThanOrEqualTo(2_048);
    }

    /** Sends one market or IOC order at each bar: some too large for the book, some not marketable, some reduce-only. */
    private static final class Taker extends Script {
        private final List<String> events;
        private final SplittableRandom random;

        Taker(StrategyContext context, List<String> events, long seed) {
            super(context, events, _ -> {});
            this.events = events;
            random = new SplittableRandom(seed);
        }

        @Override
        public void onBar(Bars bars) {
            final Proposal order = order(random.nextBoolean() ? Side.BUY : Side.SELL, random.nextInt(1, 9))
                    .reduceOnly(random.nextInt(4) == 0);
            if (random.nextBoolean()) {
                order.market();
            } else {
                order.limit(bars.closeTicks() + random.nextLong(-2, 3) * ticks(1))
                        .timeInForce(TimeInForce.IOC);
            }
        }

        @Override
        public void onOrder(SyntheticOrder order) {
            events.add(order.state().name());
        }
    }
}
