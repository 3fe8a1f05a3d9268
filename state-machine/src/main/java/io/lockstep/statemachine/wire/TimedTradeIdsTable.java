package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.TimedTradeIdsRowDecoder;
import io.lockstep.codecs.snapshot.TimedTradeIdsRowEncoder;
import io.lockstep.statemachine.engine.SeenIds;
import io.lockstep.statemachine.engine.Shard;

/** The snapshot rows with the booked fills of a shard whose trade ids do not rise. */
final class TimedTradeIdsTable {
    private TimedTradeIdsTable() {}

    static void write(SnapshotRows rows, SeenIds seen) {
        for (int age = 0; age < seen.size(); age += SnapshotRows.GROUP) {
            final TimedTradeIdsRowEncoder encoder = rows.begin(new TimedTradeIdsRowEncoder());
            final int count = Math.min(SnapshotRows.GROUP, seen.size() - age);
            final TimedTradeIdsRowEncoder.TradesEncoder trades = encoder.tradesCount(count);
            for (int i = age; i < age + count; i++) {
                trades.next().tradeId(seen.id(i)).venueTimeNs(seen.cursor(i));
            }
            rows.done(encoder);
        }
    }

    static int read(TimedTradeIdsRowDecoder row, Shard shard) {
        for (final TimedTradeIdsRowDecoder.TradesDecoder trade : row.trades()) {
            shard.tradeIds().restoreTimed(trade.tradeId(), trade.venueTimeNs());
        }
        return row.encodedLength();
    }
}
