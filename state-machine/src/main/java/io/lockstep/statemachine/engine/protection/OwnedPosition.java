package io.lockstep.statemachine.engine.protection;

/**
 * One owner's part of a shard's position.
 *
 * @param strategyId {@code NO_STRATEGY} for the operator, with the suspense account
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
    /** The owner's name for the part that no strategy holds. */
    public static final String UNASSIGNED = "unassigned";

    /** In alerts only, in place of an owner: the spot coins that belong to no position. */
    public static final int WALLET_ID = -1;
}
