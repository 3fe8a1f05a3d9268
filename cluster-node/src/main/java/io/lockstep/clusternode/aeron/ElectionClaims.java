package io.lockstep.clusternode.aeron;

import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Caps the log positions that other members report during an election at this member's own. If this member wins, Aeron counts those
 * positions towards commit for one heartbeat timeout, although the part beyond its own log belongs to an older term. {@link OldTails}
 * takes over once the new term is recorded.
 */
final class ElectionClaims {
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final CanvassPositionEncoder cappedCanvass = new CanvassPositionEncoder();
    private final VoteDecoder vote = new VoteDecoder();
    private final VoteEncoder cappedVote = new VoteEncoder();
    private final ElectionPhase phase;
    private final OwnLog ownLog;

    ElectionClaims(ElectionPhase phase, OwnLog ownLog) {
        this.phase = phase;
        this.ownLog = ownLog;
    }

    void onCanvass(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        canvass.wrap(packet, body, header.blockLength(), header.version());
        if (canvass.logPosition() <= ownLog.position()) {
            return;
        }
        cappedCanvass.wrap(packet, body);
        switch (phase.get()) {
            case INIT, CANVASS, NOMINATE -> {
                cappedCanvass.logPosition(ownLog.position());
                if (canvass.logLeadershipTermId() >= ownLog.term()) {
                    // Logs compare by term first, so the longer log still wins and this member does not stand against
                    // it.
                    cappedCanvass.logLeadershipTermId(canvass.logLeadershipTermId() + 1);
                }
            }
            case CANDIDATE_BALLOT, LEADER_LOG_REPLICATION, LEADER_REPLAY, LEADER_INIT ->
                cappedCanvass.logPosition(ownLog.position());
            default -> {} // a follower discards positions before it stands again, and a leader has recorded its term
        }
    }

    /** Aeron reads votes only during this member's own ballot. */
    void onVote(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        vote.wrap(packet, body, header.blockLength(), header.version());
        if (vote.logPosition() > ownLog.position()) {
            cappedVote.wrap(packet, body).logPosition(ownLog.position());
        }
    }
}
