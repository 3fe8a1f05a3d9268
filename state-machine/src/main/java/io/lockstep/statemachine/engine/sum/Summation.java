package io.lockstep.statemachine.engine.sum;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;

/** Creates sums over the engine's shards. */
@FunctionalInterface
public interface Summation {
    ShardSum of(ShardSum.Filter filter, ShardSum.Term... terms);

    /** Sums that visit every shard and leave nothing behind in the engine: for dashboards, metrics and previews. */
    static Summation scanning(Slots<Shard> shards) {
        return (filter, terms) -> new ShardSum(shards, filter, terms);
    }
}
