package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.FundingRowDecoder;
import io.lockstep.codecs.snapshot.FundingRowEncoder;
import io.lockstep.codecs.snapshot.PositionHistoryRowDecoder;
import io.lockstep.codecs.snapshot.PositionHistoryRowEncoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PositionHistory;
import java.util.Arrays;

/** The snapshot rows of a shard's latest funding payments, and of its owners' past positions. Each read returns the row's length. */
final class FundingTable {
    private FundingTable() {}

    static void write(SnapshotRows rows, Slots<Shard> shards) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null) {
                write(rows, id, shard.owners().funding().state());
                for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
                    write(rows, id, owner.id(), owner.history());
                }
            }
        }
    }

    private static void write(SnapshotRows rows, int shardId, long[] payments) {
        if (!Arrays.equals(payments, new long[payments.length])) {
            final FundingRowEncoder row = rows.begin(new FundingRowEncoder()).shardId(shardId);
            final FundingRowEncoder.ValuesEncoder values = row.valuesCount(payments.length);
            for (long value : payments) {
                values.next().value(value);
            }
            rows.done(row);
        }
    }

    private static void write(SnapshotRows rows, int shardId, int ownerId, PositionHistory history) {
        if (history.size() > 0) {
            final PositionHistoryRowEncoder row =
                    rows.begin(new PositionHistoryRowEncoder()).shardId(shardId).ownerId(ownerId);
            final PositionHistoryRowEncoder.PositionsEncoder positions = row.positionsCount(history.size());
            for (int i = 0; i < history.size(); i++) {
                positions.next().timeNs(history.timeNs(i)).units(history.units(i));
            }
            rows.done(row);
        }
    }

    static int read(FundingRowDecoder row, Slots<Shard> shards) {
        final long[] payments = shards.get(row.shardId()).owners().funding().state();
        int i = 0;
        for (FundingRowDecoder.ValuesDecoder value : row.values()) {
            payments[i++] = value.value();
        }
        return row.encodedLength();
    }

    static int read(PositionHistoryRowDecoder row, Slots<Shard> shards) {
        final PositionHistory history =
                shards.get(row.shardId()).owners().get(row.ownerId()).history();
        for (PositionHistoryRowDecoder.PositionsDecoder position : row.positions()) {
            history.append(position.timeNs(), position.units());
        }
        return row.encodedLength();
    }
}
