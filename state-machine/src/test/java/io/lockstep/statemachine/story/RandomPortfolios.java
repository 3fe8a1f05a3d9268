package io.lockstep.statemachine.story;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.HistorySuppliedEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Fill;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.PerInstrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.Variable;
import io.lockstep.strategyapi.indicators.Ema;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;

/**
 * Two portfolio strategies that call the whole API at random on the same three shards, at a venue that rejects, loses and partly fills
 * orders. {@link #step} allocates nothing.
 */
public final class RandomPortfolios {
    static final int SHARDS = 3;
    static final int STRATEGIES = 2;

    private static final Duration TARGET_AGE = Duration.ofSeconds(2);
    private static final long MILLISECOND_NS = 1_000_000;

    private final SplittableRandom random;
    private final LogEncoder log;
    private final long[] prices = {100, 100, 100};
    private final long[] liveOrderIds = new long[64];
    private EngineHost host;
    private long sequence = 1_000;
    private long fills;

    private long backstopFills;

    public RandomPortfolios(long seed) {
        this(seed, false);
    }

    public RandomPortfolios(long seed, boolean hasBackstops) {
        random = new SplittableRandom(seed);
        final StoryWorld world = new StoryWorld(RandomPortfolios::create);
        world.run("three-markets");
        if (hasBackstops) {
            world.run("limit BACKSTOP_PPM 20000");
        }
        world.run("transfer 0 1 100000000 USDT");
        for (int shard = 0; shard < SHARDS; shard++) {
            world.run("agreed limits " + shard
                    + " staleMs=60000 orders=1000 maxOrder=20 maxPosition=1000 collarPpm=500000");
        }
        for (int id = 1; id <= STRATEGIES; id++) {
            world.run("portfolio " + id + " wanderer@0 0 1 2");
            world.run("set " + id + " capital:dec 100000000000000");
            world.run("start " + id);
        }
        log = world.log();
        host = world.host();
        restart(); // into an engine whose outputs are not printed
    }

    private static Strategy create(String kind, StrategyContext context) {
        return new HostedStrategy(context, portfolio -> new Wanderer(portfolio, kind.endsWith("0") ? 4 : 7));
    }

    /** Continues in a new engine that has loaded a snapshot. */
    void restart() {
        final EngineHost next =
                new EngineHost(RandomPortfolios::create, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});
        SnapshotWriter.write(host, true, new SnapshotReader(next)::read);
        host = next;
        log.continueWith(next);
    }

    public EngineHost host() {
        return host;
    }

    public long backstopFills() {
        return backstopFills;
    }

    public long fills() {
        return fills;
    }

    /** Moves time and one market on, and lets the venue respond to some orders, or if it is reliable to all. */
    public void step(boolean isReliable) {
        log.advance((1 + random.nextInt(200)) * MILLISECOND_NS);
        for (int account = 0; account < 2; account++) {
            final Account held = host.state().accounts().get(account);
            log.send(
                    StoryWorld.GATEWAY,
                    log.begin(log.leaseRenew)
                            .accountId(account)
                            .epoch(held.epoch())
                            .acknowledgedSequence(held.lastSequence()));
        }
        final int id = random.nextInt(SHARDS);
        prices[id] = Math.clamp(prices[id] + random.nextInt(-2, 3), 70, 130);
        log.send(
                StoryWorld.FEED,
                log.begin(log.bestQuote)
                        .instrumentId(id)
                        .venueSequence(++sequence)
                        .bidTicks(prices[id])
                        .bidLots(50)
                        .askTicks(prices[id] + 1)
                        .askLots(50));
        log.send(
                StoryWorld.FEED,
                log.begin(log.trade)
                        .instrumentId(id)
                        .aggressor(Side.SELL)
                        .tradeId(++sequence)
                        .priceTicks(prices[id])
                        .quantityLots(1));
        respondToBackstops(host.state().shards().get(id));
        final SyntheticOrders orders = host.state().orders();
        int count = 0;
        for (SyntheticOrder order = orders.firstOpen();
                order != null && count < liveOrderIds.length;
                order = orders.after(order)) {
            liveOrderIds[count++] = order.orderId();
        }
        for (int i = 0; i < count; i++) {
            final SyntheticOrder order = orders.findOpen(liveOrderIds[i]);
            if (order != null
                    && !order.attempt().state().isFinal()
                    && !order.attempt().isDeferred()
                    && (isReliable || random.nextInt(3) == 0)) {
                respond(order, isReliable ? 99 : random.nextInt(100));
            }
        }
    }

    private void respondToBackstops(Shard shard) {
        SyntheticOrder backstop = shard.backstops().first();
        while (backstop != null) {
            final SyntheticOrder next = host.state().orders().after(backstop);
            if (backstop.state() == OrderState.PENDING) {
                report(backstop, random.nextInt(20) == 0 ? ExecutionKind.NOT_SENT : ExecutionKind.ACCEPTED, 0);
            } else if (backstop.side().sign()
                            * (prices[shard.shardId()] - backstop.terms().triggerTicks())
                    >= 0) {
                backstopFills++;
                report(backstop, ExecutionKind.FILL, backstop.leavesLots());
            } else if (backstop.goal() == SyntheticOrder.Goal.CANCEL) {
                report(backstop, ExecutionKind.CANCELLED, 0);
            }
            backstop = next;
        }
    }

    private void respond(SyntheticOrder order, int choice) {
        final OrderState state = order.attempt().state();
        final long lots = order.attempt().liveLots();
        if (state == OrderState.PENDING && choice < 20) {
            report(
                    order,
                    choice < 6 ? ExecutionKind.IN_DOUBT : choice < 12 ? ExecutionKind.NOT_SENT : ExecutionKind.REJECTED,
                    0);
        } else if (state == OrderState.IN_DOUBT && choice < 40) {
            report(order, ExecutionKind.ABSENT, 0);
        } else if (choice < 35 && lots > 2) {
            report(order, ExecutionKind.FILL, 2);
        } else if (order.terms().type().isAtMarket()) {
            report(order, choice < 45 ? ExecutionKind.EXPIRED : ExecutionKind.FILL, choice < 45 ? 0 : lots);
        } else if (!state.isOnBook()) {
            report(order, ExecutionKind.ACCEPTED, 0);
        } else if (choice < 45) {
            report(order, ExecutionKind.FILL, lots);
        } else if (order.goal() == SyntheticOrder.Goal.CANCEL) {
            report(order, ExecutionKind.CANCELLED, 0);
        }
    }

    private void report(SyntheticOrder order, ExecutionKind kind, long lots) {
        final Shard shard = order.shard();
        fills += lots > 0 ? 1 : 0;
        log.send(
                StoryWorld.GATEWAY,
                log.begin(log.executionReport)
                        .shardId(shard.shardId())
                        .epoch(shard.account().epoch())
                        .orderId(order.orderId())
                        .attempt(order.attempt().number())
                        .kind(kind)
                        .side(Side.BUY)
                        .liquidity(Liquidity.TAKER)
                        .fillOrigin(FillOrigin.ORDER)
                        .tradeId(++sequence)
                        .priceTicks(prices[shard.shardId()])
                        .quantityLots(lots));
    }

    /** One input of an operator: an upgrade, history, a parameter, a pause or a resume. */
    void intervene() {
        final int id = 1 + random.nextInt(STRATEGIES);
        switch (random.nextInt(6)) {
            case 0 -> {
                final PortfolioDefinedEncoder defined = log.begin(new PortfolioDefinedEncoder())
                        .strategyId(id)
                        .kind("wanderer@" + random.nextInt(2))
                        .name("wanderer-" + id);
                defined.shardsCount(SHARDS)
                        .next()
                        .shardId(0)
                        .next()
                        .shardId(1)
                        .next()
                        .shardId(2);
                log.send(StoryWorld.OPERATOR, defined);
            }
            case 1 -> supplyHistory(id);
            case 2 ->
                log.send(
                        StoryWorld.OPERATOR,
                        log.begin(log.strategyParameterSet)
                                .strategyId(id)
                                .parameter("length")
                                .value(random.nextInt(2, 9)));
            case 3 -> command(id, StrategyAction.PAUSE);
            default -> command(id, StrategyAction.RESUME);
        }
    }

    private void supplyHistory(int strategyId) {
        final long second = 1_000 * MILLISECOND_NS;
        final HistorySuppliedEncoder history = log.begin(new HistorySuppliedEncoder())
                .strategyId(strategyId)
                .shardId(random.nextInt(SHARDS))
                .lengthNs(second)
                .lastOpenNs((log.timeNs() / second - random.nextInt(-1, 12)) * second);
        final int count = random.nextInt(10);
        final HistorySuppliedEncoder.BarsEncoder bars = history.barsCount(count);
        for (int i = 0; i < count; i++) {
            bars.next()
                    .openTicks(100)
                    .highTicks(110)
                    .lowTicks(90)
                    .closeTicks(random.nextInt(89, 111))
                    .volumeLots(5);
        }
        log.send(StoryWorld.OPERATOR, history);
    }

    void command(int strategyId, StrategyAction action) {
        log.send(
                StoryWorld.OPERATOR,
                log.begin(log.strategyCommand).strategyId(strategyId).action(action));
    }

    private static final class Wanderer implements PortfolioStrategy {
        private final Portfolio portfolio;
        private final Variable seed;
        private final PerInstrument<Ema> averages;
        private final ToDoubleFunction<Instrument> score;

        Wanderer(Portfolio portfolio, int warmup) {
            this.portfolio = portfolio;
            final Timeframe second = portfolio.timeframe("1s", warmup);
            final Param length = portfolio.param("length", 3, 2, 8);
            portfolio.timeframe("5s", 1);
            portfolio.schedule("daily 01:00 Europe/London", this::closeFirst);
            seed = portfolio.variable("seed", 1);
            averages = portfolio.each(instrument -> new Ema(instrument.bars(second), length));
            score = instrument -> averages.of(instrument).get();
        }

        private void closeFirst() {
            portfolio.instruments().get(0).close();
        }

        /** Depends on the average, so that an indicator that a restart has changed shows in the orders. */
        private int next(Instrument instrument, int bound) {
            final long previous = (long) seed.get();
            seed.set((double)
                    ((previous * 48_271 + (long) (averages.of(instrument).get() * 1e6) + 1) % Integer.MAX_VALUE));
            return (int) (Math.round(seed.get()) % bound);
        }

        @Override
        public void onBar(Bars bars) {
            final Instrument instrument = bars.instrument();
            final int lots = 2 * next(instrument, 8) - (instrument.canShort() ? 6 : 0);
            final double side = instrument.position() < 0 ? -1 : 1;
            switch (next(instrument, 18)) {
                case 0, 1 -> instrument.targetPosition(lots);
                case 2 -> instrument.targetWeight(lots / 10_000.0);
                case 3 -> instrument.close();
                case 4, 5 -> instrument.stopLoss(bars.close() - side * next(instrument, 12));
                case 6 -> instrument.takeProfit(bars.close() + side * next(instrument, 12));
                case 7 -> instrument.trailingStop(next(instrument, 8) / 100.0);
                case 8 -> instrument.buyLimit(4, bars.close() - 3);
                case 9 -> instrument.sellLimit(4, bars.close() + 3);
                case 10 -> instrument.cancelOrders();
                case 11 -> instrument.trailingStop(0.02, bars.close() + side * next(instrument, 4));
                case 12 -> instrument.close(0.5);
                case 13 -> portfolio.maxOpenPositions(2 + next(instrument, 2));
                case 14 -> portfolio.profitTarget(TARGET_AGE, next(instrument, 20) / 100.0);
                default ->
                    instrument.above(
                            "weight",
                            instrument.weight(),
                            portfolio.cash() + portfolio.rank(score).size());
            }
        }

        @Override
        public void onFill(Fill fill) {
            if (fill.isComplete() && next(fill.instrument(), 3) == 0) {
                fill.instrument().stopLoss(fill.price() + (fill.isBuy() ? -6 : 6));
            }
        }

        @Override
        public void onRejected(Instrument instrument, String reason) {
            if (next(instrument, 4) == 0) {
                instrument.close();
            }
        }
    }
}
