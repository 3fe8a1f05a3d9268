package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.Levels;

/**
 * What a world is like, apart from what goes wrong in it.
 *
 * @param tickNs time goes on by so much at once
 * @param gateways how many there are for each account, 1 or 2
 * @param actsPerSecond what the operator does
 * @param quoteNs between two best quotes
 * @param weightPerMinute, ordersPerTenSeconds the venue's limits
 * @param firstLevel the newest behaviour level that the members' build knows in the beginning
 */
public record WorldSettings(
        ClusterSettings cluster,
        long tickNs,
        int gateways,
        int actsPerSecond,
        long quoteNs,
        int weightPerMinute,
        int ordersPerTenSeconds,
        int firstLevel) {
    /** Whether there is a newer build than the one it begins with. */
    public boolean isUpgradable() {
        return firstLevel < Levels.NEWEST;
    }
}
