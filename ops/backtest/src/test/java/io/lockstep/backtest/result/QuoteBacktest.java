package io.lockstep.backtest.result;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A backtest on perpetuals with one quote per instrument and day, at noon. The spread is 0.02 around a whole price. */
public final class QuoteBacktest implements PastMarket {
    public static final long UNIT = 100_000_000;
    public static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    public static final long MIDNIGHT_NS = 19_676 * DAY_NS;

    /** One unit of the base asset. */
    public static final long COIN = 100_000;

    /** Called with each quote; the first quote is that of day 1, because day 0 starts the strategy. */
    @FunctionalInterface
    public interface Script {
        void on(StrategyContext context, int day);
    }

    private final List<FeedInstrument> instruments = new ArrayList<>();
    private final List<int[]> prices = new ArrayList<>();
    private long feePpm;

    /** Adds an instrument with its mid price of each day, from day 0 on. */
    public QuoteBacktest with(String symbol, int... mids) {
        instruments.add(TrialCell.instrument(instruments.size(), symbol + ".usdm"));
        prices.add(mids);
        return this;
    }

    public QuoteBacktest withFee(long ppm) {
        feePpm = ppm;
        return this;
    }

    public static long noon(int day) {
        return MIDNIGHT_NS + day * DAY_NS + DAY_NS / 2;
    }

    /** A whole price in the engine's ticks. */
    public static long ticks(StrategyContext context, int price) {
        return price * 100L * context.shard().instrument().priceStepTicks();
    }

    public Result run(Script script) throws IOException {
        return run(Backtest.Span.ALL, context -> new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                script.on(context, (int) ((context.nowNs() - noon(0)) / DAY_NS));
            }
        });
    }

    public Result run(Backtest.Span span, Function<StrategyContext, Strategy> strategy) throws IOException {
        final Plan plan = new Plan(
                PlainCell.of(instruments, "test", "test", 1, pauseNs()),
                Map.of(),
                (_, context) -> strategy.apply(context),
                new Fees(feePpm, feePpm, feePpm, feePpm),
                new Latency.Bounds(1_000_000, 0, 1_000_000, 0),
                Map.of("USDT", 10_000 * UNIT));
        return Backtest.play(this, List.of(plan), span, _ -> {}, (_, _, _) -> {})
                .getFirst();
    }

    @Override
    public List<FeedInstrument> instruments() {
        return instruments;
    }

    @Override
    public List<String> notes() {
        return instruments.stream()
                .map(each -> "the quotes of " + each.symbol() + " are synthetic")
                .toList();
    }

    @Override
    public long pauseNs() {
        return DAY_NS;
    }

    @Override
    public Playback play(MarketData to) {
        return new Playback() {
            private int day = -1;

            @Override
            public boolean next() {
                return ++day < prices.getFirst().length;
            }

            @Override
            public long timeNs() {
                return noon(day);
            }

            @Override
            public void tell() {
                for (int id = 0; id < prices.size(); id++) {
                    final long mid = prices.get(id)[day] * 100L;
                    if (day == 0) {
                        to.feedState(id, FeedState.SYNCED);
                    }
                    to.mark(timeNs(), id, mid, mid, 0, 0);
                    to.bestQuote(timeNs(), id, day + 1, mid - 1, 1_000 * COIN, mid + 1, 1_000 * COIN);
                }
            }

            @Override
            public double progress() {
                return -1;
            }

            @Override
            public void close() {}
        };
    }
}
