package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes a new leader step down if it hears of a newer term while it still waits for its followers. Aeron lets it wait for ever:
 * it would never join a leader that was elected meanwhile, and would vote against those who cannot follow it ({@link KeptVotes}).
 *
 * <p>Aeron has no call that ends an election, but begins it anew after any error. So the message that tells of the newer term is made
 * one that it cannot read.
 */
final class OutdatedLeader {
    /** No schema has this id. */
    private static final int UNREADABLE = 0xFFFE;

    private static final long NONE = -1;

    private final NewLeadershipTermDecoder leader = new NewLeadershipTermDecoder();
    private final RequestVoteDecoder candidate = new RequestVoteDecoder();
    private final CommitPositionDecoder committed = new CommitPositionDecoder();
    private final MessageHeaderEncoder spoiled = new MessageHeaderEncoder();
    private final ElectionPhase phase;
    private long ownTerm = NONE;

    OutdatedLeader(ElectionPhase phase) {
        this.phase = phase;
    }

    /** Replaces Aeron's error about such a message with its real cause. Other errors stay as they are. */
    static Throwable explain(Throwable error) {
        return error instanceof ClusterException
                        && String.valueOf(error.getMessage()).endsWith("actual=" + UNREADABLE)
                ? new ClusterEvent("a newer term began while this member waited for its followers")
                : error;
    }

    /** This member says that it leads, as it does again and again while it waits. */
    void onLeading(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        ownTerm = Math.max(ownTerm, termOfLeader(packet, offset, header));
    }

    /** Another member says that it leads. */
    void onLeader(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        hearOf(termOfLeader(packet, offset, header), packet, offset);
    }

    /** Another member asks for a vote. */
    void onCandidate(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        candidate.wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        hearOf(candidate.candidateTermId(), packet, offset);
    }

    /** Another member says what is committed. */
    void onCommit(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        committed.wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        hearOf(committed.leadershipTermId(), packet, offset);
    }

    private long termOfLeader(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        return leader.wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version())
                .leadershipTermId();
    }

    private void hearOf(long term, UnsafeBuffer packet, int offset) {
        if (ownTerm != NONE && term > ownTerm && waitsForFollowers()) {
            ownTerm = NONE; // once is enough: more would disturb the next election
            spoiled.wrap(packet, offset).schemaId(UNREADABLE);
        }
    }

    private boolean waitsForFollowers() {
        final ElectionState state = phase.get();
        return state == ElectionState.LEADER_LOG_REPLICATION || state == ElectionState.LEADER_READY;
    }
}
