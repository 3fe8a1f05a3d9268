package io.lockstep.backtest.bot;

import io.lockstep.python.BotIntents;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.IntentExecutor;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Applies a bot's intents within the engine's callback, with the executor of live bots. */
final class IntentApplier implements BotIntents {
    private final StrategyContext context;
    private final StrategyPortfolio portfolio;
    private final IntentExecutor executor;
    private final Map<Integer, Double> leverages = new HashMap<>();
    private final Map<Integer, String> exitTags = new HashMap<>();
    private long skipsUntilNs;
    private long wakeNs = Long.MAX_VALUE;

    IntentApplier(StrategyContext context, StrategyPortfolio portfolio, IntentExecutor executor) {
        this.context = context;
        this.portfolio = portfolio;
        this.executor = executor;
    }

    private void execute(IntentKind kind, int leg, long value, long priceTicks, long key) {
        IntentExecutor.validate(kind, portfolio.legs()[leg], value, priceTicks, key);
        executor.execute(kind, portfolio.legs()[leg], value, priceTicks, key);
    }

    long wakeNs() {
        return wakeNs;
    }

    @Override
    public void target(int leg, Target.Kind kind, long value) {
        execute(IntentKind.of(kind), leg, value, 0, 0);
    }

    @Override
    public void exit(int leg, ExitKind kind, long level) {
        execute(IntentKind.of(kind), leg, level, 0, 0);
    }

    @Override
    public void limit(int leg, long key, Side side, long lots, long ticks) {
        execute(IntentKind.ofLimit(side), leg, lots, ticks, key);
    }

    @Override
    public void manage(int leg, TradeRequest request, long value, long key) {
        execute(IntentKind.of(request), leg, value, 0, key);
    }

    @Override
    public void hedge(IntentKind kind, int firstLeg, int secondLeg, long value, long setting) {
        execute(kind, firstLeg, value, setting, shardId(secondLeg));
    }

    @Override
    public void cancel(long key) {
        executor.cancel(key);
    }

    @Override
    public void cancelAll(int leg) {
        execute(IntentKind.CANCEL_ALL, leg, 0, 0, 0);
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
