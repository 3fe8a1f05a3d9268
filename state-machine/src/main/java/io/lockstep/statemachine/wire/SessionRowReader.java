package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.SnapshotReader.latest;
import static io.lockstep.statemachine.wire.WireEnums.require;

import io.lockstep.codecs.snapshot.RefusalsRowDecoder;
import io.lockstep.codecs.snapshot.SessionRowDecoder;
import io.lockstep.codecs.snapshot.SourceRowDecoder;
import io.lockstep.codecs.snapshot.WritersRowDecoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.session.Sources;
import org.jspecify.annotations.Nullable;

/** Restores sessions and sources from a snapshot. Refusals and writers belong to the source that came last. */
final class SessionRowReader {
    private final EngineState state;
    private Sources.@Nullable Source source;

    SessionRowReader(EngineState state) {
        this.state = state;
    }

    int session(SessionRowDecoder row) {
        state.sessions().open(row.sessionId(), require(Role.values(), row.roleRaw()), row.person());
        return row.encodedLength();
    }

    int source(SourceRowDecoder row) {
        source = state.sources().restore(row.sourceId(), row.sessionId(), row.writerId(), row.lastSequence());
        return row.encodedLength();
    }

    int refusals(RefusalsRowDecoder row) {
        final Sources.Source current = latest(source);
        final RefusalsRowDecoder.RefusalsDecoder refusals = row.refusals();
        while (refusals.hasNext()) {
            refusals.next();
            final RejectReason reason = require(RejectReason.values(), refusals.reason() + 1);
            current.refusals().add(refusals.sequence(), reason, refusals.changeId());
        }
        return row.encodedLength();
    }

    int writers(WritersRowDecoder row) {
        final Sources.Source current = latest(source);
        final WritersRowDecoder.TurnsDecoder turns = row.turns();
        while (turns.hasNext()) {
            turns.next();
            current.writers().add(turns.writerId(), turns.firstSequence());
        }
        return row.encodedLength();
    }
}
