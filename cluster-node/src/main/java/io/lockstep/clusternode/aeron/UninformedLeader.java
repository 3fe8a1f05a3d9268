package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes a member ignore a new leader that has no recent positions from a majority, and so announces commit position 0. Aeron would let
 * the member wait for that leader forever, without voting for another. Instead the member keeps reporting its log position. It follows
 * once the leader has counted a majority, or elects another leader.
 *
 * <p>A member with an empty log follows at once: it has nothing to replay, so it does not wait.
 */
final class UninformedLeader {
    private final NewLeadershipTermDecoder leader = new NewLeadershipTermDecoder();
    private final NewLeadershipTermEncoder nobody = new NewLeadershipTermEncoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final CommitPositionEncoder ignoredCommit = new CommitPositionEncoder();
    private final OwnLog ownLog;

    UninformedLeader(OwnLog ownLog) {
        this.ownLog = ownLog;
    }

    /** Another member says that it leads, and up to where this one may keep its log. */
    void onLeader(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        leader.wrap(packet, body, header.blockLength(), header.version());
        if (leader.commitPosition() == 0 && leader.nextTermBaseLogPosition() > 0 && !ownLog.isEmpty()) {
            nobody.wrap(packet, body)
                    .leadershipTermId(ConsensusMessages.NO_TERM)
                    .leaderMemberId(Aeron.NULL_VALUE);
        }
    }

    /** Aeron takes a commit position for a leader's heartbeat, which keeps this member from standing for election. */
    void onCommit(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        commit.wrapAndApplyHeader(packet, offset, header);
        if (commit.logPosition() == 0 && ownLog.position() > 0) {
            ignoredCommit
                    .wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                    .leadershipTermId(ConsensusMessages.NO_TERM)
                    .leaderMemberId(Aeron.NULL_VALUE);
        }
    }
}
