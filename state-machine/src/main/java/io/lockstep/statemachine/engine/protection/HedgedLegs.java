package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;

/** The shards of an open hedged position, so that commands can treat its legs as one trade. */
public record HedgedLegs(int ownerId, int firstShardId, int secondShardId, boolean isBalanced) {
    /** Empty at behaviour level 10, whose responses must not change. It allocates, so it is for queries and readers. */
    public static Slots<HedgedLegs> list(Slots<Shard> shards) {
        final Slots<HedgedLegs> found = new Slots<>();
        final Slots<HedgedPosition> positions = Hedges.list(shards);
        for (int i = 0; i < positions.end(); i++) {
            final HedgedPosition position = positions.get(i);
            if (position.hasPhase()
                    && !(position.first().isFlat() && position.second().isFlat())) {
                found.add(new HedgedLegs(
                        position.ownerId(),
                        position.first().shard().shardId(),
                        position.second().shard().shardId(),
                        !position.isImbalanced()));
            }
        }
        return found;
    }

    public int otherShardId(int shardId) {
        return shardId == firstShardId ? secondShardId : firstShardId;
    }

    public boolean hasLeg(int strategyId, int shardId) {
        return strategyId == ownerId && (shardId == firstShardId || shardId == secondShardId);
    }
}
