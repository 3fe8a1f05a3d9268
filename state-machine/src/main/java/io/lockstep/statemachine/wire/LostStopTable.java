package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.LostStopRowDecoder;
import io.lockstep.codecs.snapshot.LostStopRowEncoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;

/** The snapshot rows of the stops that open positions have lost. */
final class LostStopTable {
    private LostStopTable() {}

    static void write(SnapshotRows rows, Slots<Shard> shards) {
        for (int shardId = 0; shardId < shards.end(); shardId++) {
            final Shard shard = shards.find(shardId);
            if (shard != null) {
                for (Owner owner = shard.owners().operator().next(); owner != null; owner = owner.next()) {
                    write(rows, shard, owner.id());
                }
                write(rows, shard, SyntheticOrder.NO_STRATEGY);
            }
        }
    }

    private static void write(SnapshotRows rows, Shard shard, int ownerId) {
        final long ticks = shard.lostStops().signedTicks(ownerId);
        if (ticks != 0) {
            rows.done(rows.begin(new LostStopRowEncoder())
                    .shardId(shard.shardId())
                    .strategyId(ownerId)
                    .signedTicks(ticks));
        }
    }

    /** @return the row's length */
    static int read(LostStopRowDecoder row, Slots<Shard> shards) {
        shards.get(row.shardId()).owners().get(row.strategyId()); // a strategy that has left the shard
        shards.get(row.shardId()).lostStops().put(row.strategyId(), row.signedTicks());
        return row.encodedLength();
    }
}
