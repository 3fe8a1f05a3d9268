package io.lockstep.statemachine.engine.protection;

/**
 * One owner's part of a shard's position.
 *
 * @param strategyId a portfolio strategy or bot; {@code NO_STRATEGY} for the rest, which manual orders and tick strategies share
 * @param stopTicks of the stop that triggers first; 0 if there is none
 */
public record OwnedPosition(
        int shardId,
        int strategyId,
        long lots,
        long stopTicks,
        StopState state,
        boolean hasStalePrices,
        boolean hasKillFile,
        Backstop backstop) {
    /** The owner's name for the part that no portfolio strategy or bot holds. */
    public static final String UNASSIGNED = "unassigned";
}
