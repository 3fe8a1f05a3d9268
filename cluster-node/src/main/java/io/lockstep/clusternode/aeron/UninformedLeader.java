package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a member from following a new leader that has not heard of a majority lately, and so says that nothing is committed. Aeron would
 * let the member wait for a better word from that leader for ever, without a vote for anybody else, also when the leader is gone. Instead
 * it goes on saying how long its log is, and follows when that was counted.
 */
final class UninformedLeader {
    private final CanvassPositionDecoder looking = new CanvassPositionDecoder();
    private final NewLeadershipTermDecoder leader = new NewLeadershipTermDecoder();
    private final NewLeadershipTermEncoder nobody = new NewLeadershipTermEncoder();

    /** A member with an empty log follows at once: it has nothing to replay, so it does not wait. */
    private boolean isLogEmpty;

    /** This member looks for a leader. */
    void onLooking(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        looking.wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        isLogEmpty = looking.logPosition() == 0;
    }

    /** Another member says that it leads, and up to where this one may keep its log. */
    void onLeader(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        leader.wrap(packet, body, header.blockLength(), header.version());
        if (leader.commitPosition() == 0 && leader.nextTermBaseLogPosition() > 0 && !isLogEmpty) {
            nobody.wrap(packet, body)
                    .leadershipTermId(ConsensusMessages.NO_TERM)
                    .leaderMemberId(Aeron.NULL_VALUE);
        }
    }
}
