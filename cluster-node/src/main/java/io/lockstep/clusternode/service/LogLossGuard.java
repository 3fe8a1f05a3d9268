package io.lockstep.clusternode.service;

import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.log.LogLossReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.session.Role;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member whose log may have lost its end from trading on it. As leader it admits no gateway until its report has halted the cell.
 * As follower it only waits for proof that the leader has reported a loss or had none: a report, or an input from a gateway.
 */
public final class LogLossGuard {
    /** How long a leader waits for the other members to announce a build that understands its report. */
    static final long OLDER_BUILD_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = LoggerFactory.getLogger(LogLossGuard.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private volatile @Nullable LogEndMarkers marks;
    private volatile boolean isReportUnderstood;
    private volatile boolean hasTimedOut;
    private long leadingSinceNs;

    /** To be called before the cluster starts. */
    public void arm(LogEndMarkers newMarks, String reason) {
        marks = newMarks;
        LOG.warn(
                "the log may have lost its end, because {}. If this member becomes leader before it has caught up with another, the cell halts. See ops/docs/operations/backup.md",
                reason);
    }

    boolean isArmed() {
        return marks != null;
    }

    public boolean admitsGateways() {
        return !isArmed() || hasTimedOut;
    }

    /** Whether this member must send a report if it leads. */
    boolean isReportDue() {
        return isArmed() && isReportUnderstood;
    }

    /** On the engine's thread, several times a second. */
    void onTimer(EngineState state, long timeNs, boolean isLeader) {
        if (!isArmed()) {
            return;
        }
        if (!isLeader || leadingSinceNs == 0) {
            leadingSinceNs = isLeader ? timeNs : 0;
        }
        final boolean hasWaited = isLeader && timeNs - leadingSinceNs > OLDER_BUILD_TIMEOUT_NS;
        // The halt keeps the stops only if all members have announced a build that does so.
        final Behaviour needed = hasWaited ? Behaviour.SAFE_RECOVERY : Behaviour.PROTECTED_POSITIONS;
        isReportUnderstood = state.levels().isKnownToAll(needed.level());
        if (!isReportUnderstood && !hasTimedOut && hasWaited) {
            hasTimedOut = true;
            LOG.error(
                    "cannot halt the cell for the loss of its log's end: a member is down or runs an older build. Run lockstep kill, and see ops/docs/operations/backup.md");
        }
    }

    /** On the engine's thread, after an input that entered the log since this member started. */
    void onNewInput(EngineState state, long sessionId, DirectBuffer buffer, int offset, int length, boolean isLeader) {
        final LogEndMarkers armed = marks;
        if (armed == null || length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        final Role role = state.sessions().role(sessionId);
        final boolean isReport = role == Role.MEMBER
                && header.wrap(buffer, offset).templateId() == LogLossReportDecoder.TEMPLATE_ID
                && state.levels().isKnownToAll(Behaviour.SAFE_RECOVERY.level());
        if (isReport || (role == Role.GATEWAY && !isLeader)) {
            marks = null;
            try {
                armed.onComplete();
            } catch (IOException e) {
                LOG.warn(
                        "cannot record that the log is complete, so the next start may halt the cell: {}",
                        e.toString());
            }
        }
    }
}
