package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of the candle model, on seeded random candles with gaps and random orders. */
@Tag("slow")
final class CandlePropertiesTest {
    private static final int CANDLES = 400;

    private record Ohlc(long open, long high, long low, long close) {}

    /** Prices are whole units of the quote asset. */
    private record RoundTrip(int sign, int entryHour, int exitHour, long stop, boolean isWin) {}

    @TempDir
    private Path folder;

    static LongStream seeds() {
        return LongStream.range(0, 12);
    }

    /** In these runs, a timer splits each candle. */
    private static boolean hasTimers(long seed) {
        return seed % 2 == 1;
    }

    private static List<Ohlc> continued(List<Ohlc> start, long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Ohlc> candles = new ArrayList<>(start);
        while (candles.size() < CANDLES) {
            final long previous = candles.isEmpty() ? 20_001 : candles.getLast().close;
            final long open = previous + (random.nextInt(5) == 0 ? random.nextLong(-200, 201) : 0);
            final long high = open + random.nextLong(200);
            final long low = open - random.nextLong(200);
            candles.add(new Ohlc(open, high, low, random.nextLong(low, high + 1)));
        }
        return candles;
    }

    private RandomTrader play(List<Ohlc> candles, long seed) throws IOException {
        final List<String> rows = candles.stream()
                .map(each -> each.open + " " + each.high + " " + each.low + " " + each.close)
                .toList();
        final CandleRun run =
                new CandleRun(folder).candles("XYZUSDT-1h.csv", CandleRun.START_MS, CandleRun.HOUR_MS, rows);
        run.capitalUnits *= 100;
        run.latencyNs = seed % 3 * 40_000_000;
        final List<RandomTrader> traders = new ArrayList<>();
        run.play(context -> {
            traders.add(new RandomTrader(context, seed));
            return traders.getLast();
        });
        return traders.getLast();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLetNoWinningTradePassThroughItsStop(long seed) throws IOException {
        final List<Ohlc> candles = continued(List.of(), seed);

        final List<RoundTrip> wins =
                play(candles, seed).trips.stream().filter(RoundTrip::isWin).toList();

        assertThat(wins).hasSizeGreaterThan(10);
        for (final RoundTrip win : wins) {
            // In a split candle, the stop's price may belong to the part before the entry.
            for (int hour = win.entryHour + (hasTimers(seed) ? 1 : 0); hour <= win.exitHour; hour++) {
                final Ohlc candle = candles.get(hour);
                final long worst = win.sign > 0 ? candle.low : candle.high;
                final boolean hasLeftAtTheOpen = hour == win.exitHour && opensBeyondTheTarget(win, candle);
                assertThat(hasLeftAtTheOpen || win.sign * (worst - win.stop) > 0)
                        .as("%s in %s", win, candle)
                        .isTrue();
            }
        }
    }

    private static boolean opensBeyondTheTarget(RoundTrip trip, Ohlc candle) {
        return trip.sign * (candle.open - trip.stop) >= 2 * RandomTrader.DISTANCE;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDecideTheSameWhateverComesLater(long seed) throws IOException {
        final List<Ohlc> candles = continued(List.of(), seed);
        final int kept = new SplittableRandom(seed).nextInt(50, CANDLES - 50);
        // The first new candle shows nothing before its last nanosecond, or before a timer after its first second.
        final long untilNs = hasTimers(seed) ? closeNs(kept - 1) + 900_000_000 : closeNs(kept) - 2;

        final RandomTrader original = play(candles, seed);
        final RandomTrader changed = play(continued(candles.subList(0, kept), seed + 100), seed);

        assertThat(changed.seenUntil(untilNs))
                .isEqualTo(original.seenUntil(untilNs))
                .hasSizeGreaterThan(kept);
        assertThat(changed.seen).isNotEqualTo(original.seen);
    }

    /** Until the price moves from the second extreme to the close, the strategy sees the same in a rising and a falling candle. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotRevealTheDirectionOfACandle(long seed) throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        final long high = 20_000 + random.nextLong(50, 200);
        final long low = 20_000 - random.nextLong(50, 200);
        final List<List<String>> fills = List.of(new ArrayList<>(), new ArrayList<>());

        for (int i = 0; i < 2; i++) {
            final List<String> seen = fills.get(i);
            final String candle = "20000 " + high + " " + low + " " + (i == 0 ? low : high);
            new CandleRun(folder)
                    .hourly("XYZUSDT", "20000 20001 19999 20000", candle)
                    .play(context -> new Script(context, seen, s -> {
                        s.order(Side.BUY, 1 + seed % 2).limit(s.ticks(19_990));
                        s.order(Side.SELL, 1 + seed % 3).limit(s.ticks(20_010));
                    }));
        }

        assertThat(fills.getFirst()).hasSize(2).isEqualTo(fills.getLast());
    }

    private static long closeNs(int hour) {
        return (CandleRun.START_MS + (hour + 1) * CandleRun.HOUR_MS) * 1_000_000;
    }

    /** Enters long or short, by a market, limit or stop order with a bracket, and records everything that it is shown. */
    private static final class RandomTrader extends Script {
        private static final long DISTANCE = 120;

        private record Seen(long timeNs, String what) {}

        private final List<Seen> seen = new ArrayList<>();
        private final List<RoundTrip> trips = new ArrayList<>();
        private final SplittableRandom random;
        private final boolean hasTimers;
        private long entryId;
        private long entryTicks;
        private int entryHour;
        private long stop;

        RandomTrader(StrategyContext context, long seed) {
            super(context, new ArrayList<>(), _ -> {});
            random = new SplittableRandom(~seed);
            hasTimers = hasTimers(seed);
        }

        List<Seen> seenUntil(long timeNs) {
            return seen.stream().filter(each -> each.timeNs <= timeNs).toList();
        }

        private void see(String what) {
            final var book = context.shard().book();
            seen.add(new Seen(context.nowNs(), what + " " + book.bidTicks() + " " + book.lastTradeTicks()));
        }

        @Override
        public void onBar(Bars bar) {
            see("bar " + bar.highTicks() + " " + bar.lowTicks());
            if (hasTimers) {
                context.schedule(random.nextLong(1, CandleRun.HOUR_MS) * 1_000_000, 0);
            }
            final SyntheticOrder waiting = context.openOrder(entryId);
            if (waiting != null) {
                context.cancel(waiting);
            } else if (context.shard().position().lots() == 0) {
                enter(random.nextBoolean() ? Side.BUY : Side.SELL, bar.closeTicks() / ticks(1));
            }
        }

        private void enter(Side side, long close) {
            final int kind = random.nextInt(3);
            final long price = close + side.sign() * (kind - 1L) * random.nextLong(5, 80);
            final Proposal entry = order(side, 1);
            switch (kind) {
                case 0 -> entry.limit(ticks((double) price));
                case 1 -> entry.market();
                default -> entry.stop(ticks((double) price));
            }
            stop = price - side.sign() * DISTANCE;
            entryId = entry.stopAt(ticks((double) stop))
                    .takeAt(ticks((double) (price + side.sign() * DISTANCE)))
                    .orderId();
        }

        @Override
        public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
            see("fill " + priceTicks);
            if (order.orderId() == entryId) {
                entryTicks = priceTicks;
                entryHour = (int) hour();
            } else {
                final int sign = -order.side().sign();
                trips.add(new RoundTrip(sign, entryHour, exitHour(), stop, sign * (priceTicks - entryTicks) > 0));
            }
        }

        /** A fill that is reported just after a close belongs to the candle that has closed. */
        private int exitHour() {
            return (int) ((context.nowNs() / 1_000_000 - 1_000 - CandleRun.START_MS) / CandleRun.HOUR_MS);
        }

        @Override
        public void onOrder(SyntheticOrder order) {
            see("order " + order.orderId() + " " + order.state());
        }

        @Override
        public void onTimer(int tag) {
            see("timer");
        }

        @Override
        public void onQuote(Shard shard) {
            see("quote");
        }

        @Override
        public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
            see("trade " + priceTicks);
        }
    }
}
