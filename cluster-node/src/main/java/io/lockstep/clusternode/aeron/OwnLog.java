package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The end of this member's log, from the election messages that the member sends. Every kind of message counts, because Aeron drops a
 * canvass that it cannot send at once: a member can request votes, or vote, without having sent a canvass in that election.
 */
final class OwnLog {
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final VoteDecoder vote = new VoteDecoder();

    private long term = Aeron.NULL_VALUE;
    private long position;
    private boolean isKnown;

    void onCanvass(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        canvass.wrapAndApplyHeader(packet, offset, header);
        endsAt(canvass.logLeadershipTermId(), canvass.logPosition());
    }

    void onVoteRequest(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        request.wrapAndApplyHeader(packet, offset, header);
        endsAt(request.logLeadershipTermId(), request.logPosition());
    }

    void onVote(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        vote.wrapAndApplyHeader(packet, offset, header);
        endsAt(vote.logLeadershipTermId(), vote.logPosition());
    }

    long term() {
        return term;
    }

    /** 0 before the first message. */
    long position() {
        return position;
    }

    /** False before the first message. */
    boolean isEmpty() {
        return isKnown && position == 0;
    }

    private void endsAt(long lastTerm, long endPosition) {
        term = lastTerm;
        position = endPosition;
        isKnown = true;
    }
}
