package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import org.jspecify.annotations.Nullable;

/** A strategy with its place in the runtime. */
public final class StrategySlot {
    private final int strategyId;
    private final String kind;
    private final String name;
    private final Strategy strategy;
    private final StrategyContext context;
    private StrategyState state = StrategyState.STOPPED;
    private boolean hasNewFault;
    private @Nullable RuntimeException lastFault;

    StrategySlot(int strategyId, String kind, String name, Strategy strategy, StrategyContext context) {
        this.strategyId = strategyId;
        this.kind = kind;
        this.name = name;
        this.strategy = strategy;
        this.context = context;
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
    }

    /** For log lines only: it is in no snapshot, so no decision or output may depend on it. */
    public @Nullable RuntimeException lastFault() {
        return lastFault;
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

    boolean isSame(String otherKind, Shard shard) {
        return kind.equals(otherKind) && context.shard() == shard;
    }

    boolean isPairedWith(@Nullable Shard otherShard) {
        return context.otherShard() == otherShard;
    }

    boolean isOtherVersion(String otherKind, Shard shard, @Nullable Shard otherShard) {
        return Strategies.areVersions(kind, otherKind) && context.shard() == shard && isPairedWith(otherShard);
    }

    boolean isStopped() {
        return state == StrategyState.STOPPED || state == StrategyState.FAULTED;
    }

    /** Whether it is told what happens, and its proposals are heard. */
    boolean isActive() {
        return state == StrategyState.RUNNING || state == StrategyState.EXITING;
    }
}
