package io.lockstep.archivetools.metrics;

import io.lockstep.statemachine.engine.portfolio.ShardOwners;

/** The current prices that value a shard's position, and convert its amounts to the reporting asset. */
public interface Marks {
    ShardOwners owners(int shardId);

    long midTicks(int shardId);

    /** Proportional to the price of a shard's instrument in the reporting asset; 0 while it is unknown. */
    double convertedMid(int shardId);

    /** In the shard's settlement asset. */
    long unrealisedUnits(int shardId);

    /** Converts an amount of a shard's settlement asset to the reporting asset. */
    long convert(int shardId, long units);
}
