package io.lockstep.archivetools.whatif;

import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.statemachine.wire.InputFamily;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A changed engine beside the original one. Where it decides otherwise it is put back to what really was, and goes on from there: so
 * every difference is that of one decision.
 */
final class Variant {
    /** To put an engine back takes about a millisecond. */
    private static final int MOST_DIFFERENT = 100_000;

    private final Changes changes;
    private final @Nullable NewVersion version;
    private final int shown;
    private final Side said;
    private final List<Deviation> deviations = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private @Nullable Replay twin;
    private Outcome.@Nullable Totals originalUntilCut;
    private long inputs;
    private long different;

    /**
     * @param version null where it is the same strategies
     * @param shown so many differences are told in full
     */
    Variant(Changes changes, @Nullable NewVersion version, int shown) {
        this.changes = changes;
        this.version = version;
        this.shown = shown;
        said = new Side(isStrict());
    }

    /** Nothing is changed: then all that is said must be the same, not only what is decided. */
    boolean isStrict() {
        return changes.isEmpty() && version == null;
    }

    /** The changes are made before this entry. */
    void begin(Playhead at) {
        twin = twin(at);
    }

    private Replay twin(Playhead at) {
        final Replay copy =
                at.copy(version, (session, buffer, offset, length) -> said.onOutput(buffer, offset, length));
        said.attach(copy.host());
        changes.apply(copy.host().state());
        return copy;
    }

    void onEntry(Playhead at) {
        said.begin();
        if (twin != null && isConfiguration(at)) {
            changes.undo(at.state(), twin.host().state());
        }
    }

    void onApplied(Playhead at, Side original) {
        if (twin == null) {
            return;
        }
        inputs++;
        at.repeat(twin);
        if (isConfiguration(at)) {
            changes.apply(twin.host().state());
        }
        if (!original.saysTheSame(said)) {
            different++;
            if (deviations.size() < shown) {
                deviations.add(new Deviation(
                        at.position(), at.timeNs(), at.line().text(), original.decision(), said.decision()));
            }
            if (version != null || different == MOST_DIFFERENT) {
                originalUntilCut = original.totals();
                twin = null;
            } else {
                twin = twin(at);
            }
        }
    }

    /** It may have defined or set what is to be otherwise. */
    private boolean isConfiguration(Playhead at) {
        return !changes.isEmpty()
                && at.length() >= MessageHeaderDecoder.ENCODED_LENGTH
                && InputFamily.of(header.wrap(at.buffer(), at.offset()).templateId()) == InputFamily.CONFIGURATION;
    }

    Outcome outcome(Side original) {
        return new Outcome(
                version == null ? changes.toString() : version.toString(),
                inputs,
                different,
                List.copyOf(deviations),
                originalUntilCut != null,
                originalUntilCut == null ? original.totals() : originalUntilCut,
                said.totals());
    }
}
