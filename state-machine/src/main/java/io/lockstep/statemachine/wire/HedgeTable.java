package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.HedgeRowDecoder;
import io.lockstep.codecs.snapshot.HedgeRowEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgeValues;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;

/** The snapshot rows of hedged positions. */
final class HedgeTable {
    private static final int MAX_VALUES = 256;

    private HedgeTable() {}

    static void write(SnapshotRows rows, Slots<Shard> shards) {
        final Slots<HedgedPosition> positions = Hedges.list(shards);
        for (int i = 0; i < positions.end(); i++) {
            final HedgedPosition position = positions.get(i);
            final HedgeRowEncoder row = rows.begin(new HedgeRowEncoder())
                    .ownerId(position.ownerId())
                    .firstShardId(position.first().shard().shardId())
                    .secondShardId(position.second().shard().shardId());
            final HedgeRowEncoder.ValuesEncoder values = row.valuesCount(MAX_VALUES);
            HedgeValues.visit(position, value -> {
                values.next().value(value);
                return value;
            });
            values.resetCountToIndex();
            rows.done(row);
        }
    }

    /** Values that an older row lacks keep their defaults. Returns the row's length. */
    static int read(HedgeRowDecoder row, EngineState state) {
        final Hedges hedges = SnapshotReader.latest(state.strategies().find(row.ownerId()))
                .context()
                .host()
                .hedges();
        final HedgedPosition position = hedges.restore(
                row.ownerId(),
                state.shards().get(row.firstShardId()),
                state.shards().get(row.secondShardId()));
        final HedgeRowDecoder.ValuesDecoder values = row.values();
        HedgeValues.visitAll(position, value -> values.hasNext() ? values.next().value() : value);
        if (values.hasNext()) {
            throw new CorruptSnapshotException(
                    "a hedged position has " + values.count() + " values, which is too many");
        }
        return row.encodedLength();
    }
}
