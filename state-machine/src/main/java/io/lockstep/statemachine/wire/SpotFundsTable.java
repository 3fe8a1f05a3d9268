package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.SpotFundsRowDecoder;
import io.lockstep.codecs.snapshot.SpotFundsRowEncoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;

/** The snapshot rows of the fees and locked funds that gateways have reported. */
final class SpotFundsTable {
    private SpotFundsTable() {}

    static void write(SnapshotRows rows, Slots<Shard> shards) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null
                    && (shard.reportedFeePpm() != Shard.NOT_REPORTED
                            || shard.accounts().lockedUnits() != 0)) {
                rows.done(rows.begin(new SpotFundsRowEncoder())
                        .shardId(id)
                        .takerFeePpm(shard.reportedFeePpm())
                        .lockedUnits(shard.accounts().lockedUnits()));
            }
        }
    }

    /** @return the row's length */
    static int read(SpotFundsRowDecoder row, Slots<Shard> shards) {
        final Shard shard = shards.get(row.shardId());
        shard.setReportedFeePpm(row.takerFeePpm());
        shard.accounts().setLockedUnits(row.lockedUnits());
        return row.encodedLength();
    }
}
