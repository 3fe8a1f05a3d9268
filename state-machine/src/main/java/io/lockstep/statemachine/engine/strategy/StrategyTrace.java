package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;

/**
 * Observes why strategies trade or do not trade. Only replays and backtests attach a trace, and it is part of no state or hash. Its
 * arguments are valid during the call only, and must not be changed.
 *
 * <p>Within one input, {@link #onMarket} comes first, then the strategy's reasons, then its proposals.
 */
public interface StrategyTrace {
    /**
     * Market data has arrived for a strategy.
     *
     * @param state the strategy is called only if it is RUNNING or EXITING
     * @param closed why the engine would reject any order of this strategy on the shard; NONE if it would not
     */
    void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed);

    /** A strategy explains itself: see {@link StrategyContext#because}. */
    void onReason(int strategyId, String name, long value, long threshold);

    /**
     * The engine has decided on the proposal of a strategy or an operator.
     *
     * @param reason NONE if it was accepted; the numbers behind a rejection go to the {@code RiskTrace}
     */
    void onDecided(Proposal proposal, RejectReason reason);

    /** A callback threw an exception, which stopped the strategy, or the constructor did. */
    void onThrown(int strategyId, RuntimeException thrown);

    /**
     * A portfolio strategy logged a line.
     *
     * @param shardId {@code Shard.NONE} if the line concerns the whole portfolio
     */
    default void onLog(int strategyId, int shardId, String message) {}

    /** The engine explains why it did not trade a target. Unlike a strategy's line, that is no reason for a later order. */
    default void onNote(int strategyId, int shardId, String message) {
        onLog(strategyId, shardId, message);
    }
}
