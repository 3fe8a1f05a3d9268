package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.ShardBracketsRowDecoder;
import io.lockstep.codecs.snapshot.ShardBracketsRowEncoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.MarginBrackets;

/** The snapshot row with the margin brackets that a gateway reported for a shard. */
final class ShardBracketsTable {
    private ShardBracketsTable() {}

    static void write(SnapshotRows rows, Shard shard) {
        if (!shard.isMarginReported()) {
            return;
        }
        final MarginBrackets brackets = shard.brackets();
        final ShardBracketsRowEncoder row = rows.begin(new ShardBracketsRowEncoder());
        final ShardBracketsRowEncoder.BracketsEncoder group =
                row.floorsInLots((short) (brackets.areFloorsInLots() ? 1 : 0)).bracketsCount(brackets.size());
        for (int tier = 0; tier < brackets.size(); tier++) {
            group.next()
                    .floor(brackets.floorUnits(tier))
                    .maintenancePpm(brackets.maintenancePpm(tier))
                    .deductionUnits(brackets.deductionUnits(tier));
        }
        rows.done(row);
    }

    /** @return the length of the row */
    static int read(ShardBracketsRowDecoder row, Shard shard) {
        final MarginBrackets brackets = new MarginBrackets();
        brackets.clear(row.floorsInLots() != 0);
        final ShardBracketsRowDecoder.BracketsDecoder group = row.brackets();
        while (group.hasNext()) {
            group.next();
            if (!brackets.add(group.floor(), group.maintenancePpm(), group.deductionUnits())) {
                throw new CorruptSnapshotException("invalid margin brackets of shard " + shard.shardId());
            }
        }
        shard.setReportedBrackets(brackets);
        return row.encodedLength();
    }
}
