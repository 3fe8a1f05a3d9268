package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member to its vote. Where it does not hear of the leader that it has voted for, Aeron lets it follow the one of the term
 * before again, if that one is still there. Then both have a majority, and what the old one commits is lost to the new one.
 *
 * <p>So a leader of an older term than the member has voted for is taken for a member that looks for a leader, too, and has nothing.
 * Then this one asks for votes in a newer term, and the old leader hears that its own is over.
 */
final class KeptVotes {
    private static final Logger LOG = LoggerFactory.getLogger(KeptVotes.class);
    private static final short CATCHUP_FLAG = 1;

    private final VoteDecoder vote = new VoteDecoder();
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final VoteEncoder refusal = new VoteEncoder();
    private final NewLeadershipTermDecoder leader = new NewLeadershipTermDecoder();
    private final CanvassPositionEncoder looking = new CanvassPositionEncoder();
    private final MessageHeaderEncoder newHeader = new MessageHeaderEncoder();
    private final CommitPositionDecoder committed = new CommitPositionDecoder();
    private final CommitPositionEncoder nobody = new CommitPositionEncoder();
    private final AppendPositionDecoder acknowledgement = new AppendPositionDecoder();
    private final AppendPositionEncoder ignored = new AppendPositionEncoder();
    private final VoteFile file;

    private long newestTerm;
    private long newestCandidacy = VoteFile.NONE;
    private long newestLeaderTerm = VoteFile.NONE;
    private int newestLeaderId = Aeron.NULL_VALUE;

    /** Makes the file where there is none: a member must be able to vote when its disk is full. */
    KeptVotes(VoteFile file) throws IOException {
        this.file = file;

        newestTerm = file.read();
        if (newestTerm == VoteFile.NONE) {
            file.write(VoteFile.NONE);
        }
    }

    /** This member votes; nobody hears of it yet. What cannot be kept is a no. */
    void onVote(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        vote.wrap(packet, body, header.blockLength(), header.version());
        final long term = vote.candidateTermId();
        if (vote.vote() == BooleanType.TRUE && term > newestTerm) {
            try {
                file.write(term);
                newestTerm = term;
            } catch (IOException e) {
                LOG.warn("not voting in term {}, because the vote cannot be stored: {}", term, e.toString());
                refusal.wrap(packet, body).vote(BooleanType.FALSE);
                if (e instanceof SyncFailedException) {
                    throw new UncheckedIOException(e); // stops the member
                }
            }
        }
    }

    /** This member requests votes, and has voted for itself. Aeron has fsynced that vote, so a second copy is only a safeguard. */
    void onCandidacy(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final long term = request.wrapAndApplyHeader(packet, offset, header).candidateTermId();
        if (term > newestCandidacy) {
            newestCandidacy = term;
            try {
                file.writeCandidacy(term);
            } catch (SyncFailedException e) {
                throw new UncheckedIOException(e); // stops the member
            } catch (IOException e) {
                LOG.warn("cannot store a second copy of the vote in term {}: {}", term, e.toString());
            }
        }
    }

    /**
     * This member acknowledges entries. An old leader's announcement that arrived before the vote, behind a lost packet, is read after
     * it; the member then follows that leader, but must not help it commit.
     */
    void onAcknowledgement(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        acknowledgement.wrap(packet, body, header.blockLength(), header.version());
        // While it catches up with a new leader, a member still reports the term that it is replaying.
        final boolean isCatchingUp = acknowledgement.flags() == CATCHUP_FLAG && newestLeaderTerm >= newestTerm;
        if (acknowledgement.leadershipTermId() < newestTerm && !isCatchingUp) {
            ignored.wrap(packet, body).followerMemberId(Aeron.NULL_VALUE);
        }
    }

    /** Another member says that it leads. */
    void onLeader(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        leader.wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        final long term = leader.leadershipTermId();
        if (term > newestLeaderTerm) {
            newestLeaderTerm = term;
            newestLeaderId = leader.leaderMemberId();
        }
        if (term < newestTerm) {
            final long logTerm = leader.logLeadershipTermId();
            final int member = leader.leaderMemberId();
            looking.wrapAndApplyHeader(packet, offset, newHeader)
                    .logLeadershipTermId(logTerm)
                    .logPosition(0)
                    .leadershipTermId(term)
                    .followerMemberId(member)
                    .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        }
    }

    /** Another member says what is committed, by which this one knows that its leader is there. */
    void onCommit(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        committed.wrap(packet, body, header.blockLength(), header.version());
        // Before Aeron 1.50, a winner reports its previous term until it has replicated and replayed its log. Terms
        // never go back,
        // so a member that has announced a term that this one may follow is not an outdated leader, whichever term it
        // reports.
        final boolean isFromNewLeader = newestLeaderTerm >= newestTerm && committed.leaderMemberId() == newestLeaderId;
        if (committed.leadershipTermId() < newestTerm && !isFromNewLeader) {
            nobody.wrap(packet, body)
                    .leadershipTermId(ConsensusMessages.NO_TERM)
                    .leaderMemberId(Aeron.NULL_VALUE);
        }
    }
}
