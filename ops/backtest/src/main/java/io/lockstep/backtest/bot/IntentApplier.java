package io.lockstep.backtest.bot;

import io.lockstep.python.BotIntents;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.agrona.collections.Long2LongHashMap;

/** Applies a bot's intents within the engine's callback, with the same calls as a Java strategy makes. */
final class IntentApplier implements BotIntents {
    private final StrategyContext context;
    private final StrategyPortfolio portfolio;
    private final Long2LongHashMap orderIds = new Long2LongHashMap(SyntheticOrder.NONE);
    private final Long2LongHashMap keys = new Long2LongHashMap(0);
    private final Map<Integer, Double> leverages = new HashMap<>();
    private final Map<Integer, String> exitTags = new HashMap<>();
    private long skipsUntilNs;
    private long wakeNs = Long.MAX_VALUE;

    IntentApplier(StrategyContext context, StrategyPortfolio portfolio) {
        this.context = context;
        this.portfolio = portfolio;
    }

    /** 0 for an order that is not one of the bot's limit orders. */
    long keyOf(long orderId) {
        return keys.get(orderId);
    }

    void onEnded(long orderId) {
        orderIds.remove(keys.remove(orderId));
    }

    long wakeNs() {
        return wakeNs;
    }

    @Override
    public void target(int leg, Target.Kind kind, long value) {
        portfolio.legs()[leg].requestTarget(kind, value);
    }

    @Override
    public void exit(int leg, ExitKind kind, long level) {
        portfolio.legs()[leg].requestExit(kind, level);
    }

    @Override
    public void limit(int leg, long key, Side side, long lots, long ticks) {
        final PortfolioLeg traded = portfolio.legs()[leg];
        if (!traded.isWarm()) {
            log(leg, "limit order not placed: the instrument is still warming up");
            return;
        }
        final long orderId =
                context.submit(traded.shard(), side, lots).limit(ticks).orderId();
        orderIds.put(key, orderId);
        keys.put(orderId, key);
    }

    @Override
    public void manage(int leg, TradeRequest request, long value, long key) {
        request.apply(portfolio.legs()[leg], value, key);
    }

    @Override
    public void cancel(long key) {
        final SyntheticOrder order = context.openOrder(orderIds.get(key));
        if (order != null && order.leavesLots() > 0) {
            context.cancel(order);
        }
    }

    @Override
    public void cancelAll(int leg) {
        portfolio.legs()[leg].requestCancelAll();
    }

    @Override
    public void because(int leg, String name, double value) {
        if (context.host().trace() instanceof SignalTrace trace) {
            trace.onSignal(portfolio.strategyId(), shardId(leg), name, value, Relation.NONE, 0);
        }
    }

    @Override
    public void log(int leg, String text) {
        if (context.host().trace() instanceof SignalTrace trace) {
            trace.onLog(portfolio.strategyId(), shardId(leg), text);
        }
    }

    private int shardId(int leg) {
        return leg == NO_LEG ? Shard.NONE : portfolio.legs()[leg].shard().shardId();
    }

    @Override
    public void wakeAt(long timeNs) {
        wakeNs = timeNs;
        portfolio.expect(timeNs);
    }

    /** A backtest requests checkpoints only to find state that a live bot could not save. */
    @Override
    public void checkpoint(byte[] state) {}

    @Override
    public void leverage(int leg, double leverage) {
        leverages.put(shardId(leg), leverage);
    }

    double leverageOf(int shardId) {
        return leverages.getOrDefault(shardId, 0.0);
    }

    @Override
    public void exitTag(int leg, String tag) {
        exitTags.put(shardId(leg), tag);
    }

    String takeExitTag(int shardId) {
        return Objects.requireNonNullElse(exitTags.remove(shardId), "");
    }

    @Override
    public void skipBars(long untilNs) {
        skipsUntilNs = untilNs;
    }

    /** 0 while the bot receives every bar. */
    long skipsUntilNs() {
        return skipsUntilNs;
    }
}
