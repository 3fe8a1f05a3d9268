package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;

/**
 * Shown why strategies trade, and why they do not: in each moment what they were told, what they say they looked at, what
 * they wanted and what became of it. There is none in production: a replay or a backtest attaches one, and what it is shown
 * is part of no state and no hash. It only looks: what it is passed is good during the call, and must not be changed.
 *
 * <p>In one input {@link #onMarket} comes first, then the strategy's reasons, then its proposals. So a minute in which nothing
 * was traded is explained by the last of these that came: no market data, a strategy that was not running, a gate that was
 * closed, a reason whose value did not reach its threshold, or a check that refused.
 */
public interface StrategyTrace {
    /**
     * There is news of a market that a strategy listens to.
     *
     * @param state only one that is RUNNING or EXITING is told
     * @param closed why the engine would refuse any order of this strategy there now, whatever it is; NONE if it would not
     */
    void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed);

    /** A strategy explains itself: see {@link StrategyContext#because}. */
    void onReason(int strategyId, String name, long value, long threshold);

    /**
     * A strategy wanted something, or an operator where {@link Proposal#strategyId} is no strategy's, and the engine has decided.
     *
     * @param reason NONE where it was carried out; otherwise what refused it, and a {@link
     *     io.lockstep.statemachine.engine.risk.RiskTrace} was shown the numbers
     */
    void onDecided(Proposal proposal, RejectReason reason);

    /** A strategy threw, and was stopped for it; or its constructor did, and there is none. */
    void onThrown(int strategyId, RuntimeException thrown);

    /**
     * A portfolio strategy logged a line, or the engine explains why it did not trade one of its targets.
     *
     * @param shardId {@code Shard.NONE} if the line concerns the whole portfolio
     */
    default void onLog(int strategyId, int shardId, String message) {}
}
