package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import org.jspecify.annotations.Nullable;

/** A strategy with its place in the runtime. */
public final class StrategySlot {
    private final int strategyId;
    private final String kind;
    private final String name;
    private final Strategy strategy;
    private final StrategyContext context;
    private final @Nullable StrategyPortfolio portfolio;
    private final boolean isRetired;
    private final EntryRejections rejections;
    private StrategyState state = StrategyState.STOPPED;
    private boolean hasNewFault;
    private @Nullable RuntimeException lastFault;

    StrategySlot(int strategyId, String kind, String name, Strategy strategy, StrategyContext context) {
        this.strategyId = strategyId;
        this.kind = kind;
        this.name = name;
        this.strategy = strategy;
        this.context = context;
        portfolio = context.host().portfolio();
        isRetired = kind.equals(Strategies.RETIRED);
        rejections = new EntryRejections(strategyId, context.host().shards());
    }

    public int strategyId() {
        return strategyId;
    }

    /** As in {@link Strategies}. */
    public String kind() {
        return kind;
    }

    /** For people. */
    public String name() {
        return name;
    }

    public StrategyContext context() {
        return context;
    }

    public StrategyState state() {
        return state;
    }

    public void setState(StrategyState newState) {
        state = newState;
        rejections.clear();
    }

    public EntryRejections rejections() {
        return rejections;
    }

    /** For log lines only: it is in no snapshot, so no decision or output may depend on it. */
    public @Nullable RuntimeException lastFault() {
        return lastFault;
    }

    /**
     * The strategy's own class and line in {@link #lastFault}, as " at …"; empty if unknown. Calls no method of an exception class
     * from a jar, because that code could change the strategy's state.
     */
    public String faultLocation() {
        if (lastFault == null) {
            return "";
        }
        final ClassLoader loader = lastFault.getClass().getClassLoader();
        if (loader != null && !loader.equals(StrategySlot.class.getClassLoader())) {
            return "";
        }
        final StackTraceElement[] stack = lastFault.getStackTrace();
        for (StackTraceElement frame : stack) {
            if (StrategyCalls.isOfJar(frame)) {
                return " at " + frame;
            }
        }
        return "";
    }

    void setLastFault(RuntimeException thrown) {
        lastFault = thrown;
    }

    void setNewFault(boolean newFault) {
        hasNewFault = newFault;
    }

    boolean hasNewFault() {
        return hasNewFault;
    }

    /** To look at. */
    public Strategy strategy() {
        return strategy;
    }

    /** Whether it declared bars on a second leg that it does not have. */
    public boolean hasBarsWithoutShard() {
        return context.bars().hasAnyWithoutShard();
    }

    /** Null unless it is a portfolio strategy. */
    public @Nullable StrategyPortfolio portfolio() {
        return portfolio;
    }

    /** All its shards, in the order of its definition. Not to be changed. */
    public Slots<Shard> shards() {
        return context.host().shards();
    }

    /** Whether a shard is one of its own. */
    public boolean trades(Shard shard) {
        return (context.shard() == shard && !isRetired)
                || context.otherShard() == shard
                || shard.owners().find(strategyId) != null;
    }

    boolean hasShards(Slots<Shard> others) {
        boolean areSame = others.end() == shards().end();
        for (int i = 0; areSame && i < others.end(); i++) {
            areSame = others.get(i) == shards().get(i);
        }
        return areSame;
    }

    public boolean isRetired() {
        return isRetired;
    }

    public boolean isStopped() {
        return state == StrategyState.STOPPED || state == StrategyState.FAULTED;
    }

    /** Whether it is told what happens, and its proposals are heard. */
    public boolean isActive() {
        return state == StrategyState.RUNNING || state == StrategyState.EXITING;
    }

    /** Whether an action asks a stopped or faulted strategy to exit. The engine then closes its positions. */
    public boolean exitsWithoutCode(StrategyAction action) {
        final boolean isExit = action == StrategyAction.FORCE_EXIT || action == StrategyAction.GRACEFUL_EXIT;
        return isExit && !isActive() && context().has(Behaviour.PROTECTED_POSITIONS);
    }

    /** Whether it is an active tick strategy on one of another's shards. */
    public boolean isTradingPositionOf(StrategySlot other) {
        final Shard second = context.otherShard();
        return portfolio == null
                && isActive()
                && (other.trades(context.shard()) || (second != null && other.trades(second)));
    }
}
