package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.strategy.StrategyTrace;

/** A trace that also receives the signals of portfolio strategies. */
public interface SignalTrace extends StrategyTrace {
    /**
     * A strategy called {@code because}, {@code above} or {@code below}, or is waiting for its warm-up.
     *
     * @param shardId {@code Shard.NONE} if the signal concerns the whole portfolio
     */
    void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold);

    /** The holder of a bot's lease in this epoch reports one of its parameters, as {@code NAME=VALUE}. */
    default void onBotParameter(int strategyId, long epoch, String assignment) {}
}
