package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.ScopeRetiredDecoder;
import io.lockstep.codecs.snapshot.RetiredShardRowDecoder;
import io.lockstep.codecs.snapshot.RetiredShardRowEncoder;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Retirements;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.risk.Scope;
import org.agrona.DirectBuffer;

/** The input and the snapshot row of retirements. A retired strategy needs no row, because its kind marks it. */
final class RetirementMessages {
    static final int TEMPLATE_ID = ScopeRetiredDecoder.TEMPLATE_ID;
    private static final Scope[] SCOPES = Scope.values();

    private final ScopeRetiredDecoder message = new ScopeRetiredDecoder();
    private final Retirements retirements;
    private final Levels levels;
    private final Targets targets;

    RetirementMessages(Retirements retirements, Levels levels, Targets targets) {
        this.retirements = retirements;
        this.levels = levels;
        this.targets = targets;
    }

    RejectReason dispatch(DirectBuffer buffer, int body, int blockLength, int version) {
        if (blockLength < ScopeRetiredDecoder.BLOCK_LENGTH || !levels.has(Behaviour.RETIREMENT)) {
            return RejectReason.MALFORMED;
        }
        final Scope kind = WireEnums.of(
                SCOPES, message.wrap(buffer, body, blockLength, version).scopeKindRaw());
        if (kind == null) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOther(kind, message.scopeId(), message.target())
                ? RejectReason.OTHER_TARGET
                : retirements.retire(kind, message.scopeId());
    }

    static LogLine text(ScopeRetiredDecoder m, Names names) {
        final Scope kind = WireEnums.of(SCOPES, m.scopeKindRaw());
        return LogLine.other(
                "ScopeRetired",
                "retire " + (kind == null ? "an unknown scope" : names.scope(kind.name(), m.scopeId())));
    }

    static void write(SnapshotRows rows, Slots<Shard> shards) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.isRetired()) {
                rows.done(rows.begin(new RetiredShardRowEncoder())
                        .shardId(id)
                        .isWithheld(SnapshotRows.flag(shard.isWithheld())));
            }
        }
    }

    static int read(RetiredShardRowDecoder row, Engine engine) {
        engine.retirements().restore(engine.state().shards().get(row.shardId()), row.isWithheld() != 0);
        return row.encodedLength();
    }
}
