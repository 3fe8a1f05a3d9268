package io.lockstep.clusternode.aeron;

import static io.lockstep.clusternode.aeron.ConsensusPacket.LENGTH;
import static io.lockstep.clusternode.aeron.ConsensusPacket.MESSAGE;
import static io.lockstep.clusternode.aeron.ConsensusPacket.frame;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.lockstep.process.driver.PacketCheck;
import java.io.File;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link OutdatedLeader}, {@link UninformedLeader} and {@link OwnLog}, in the packets between members. */
final class NewLeadersTest {
    private static final long END = 4_096;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AtomicCounter election =
            new AtomicCounter(new UnsafeBuffer(new byte[CountersReader.COUNTER_LENGTH]), 0);

    @TempDir
    private File clusterDir;

    private PacketCheck messages = PacketCheck.NONE;

    @BeforeEach
    void start() throws IOException {
        final ElectionPhase phase = new ElectionPhase();
        phase.watch(election);
        messages = new ConsensusMessages(new OldTails(clusterDir), new KeptVotes(new VoteFile(clusterDir)), phase);
    }

    private void leader(long term, long kept, long committed) {
        frame(
                packet,
                new NewLeadershipTermEncoder()
                        .wrapAndApplyHeader(packet, MESSAGE, header)
                        .leadershipTermId(term)
                        .nextTermBaseLogPosition(kept)
                        .commitPosition(committed)
                        .leaderMemberId(2)
                        .encodedLength());
    }

    private void lead(long term, ElectionState state) {
        election.set(state.code());
        leader(term, END, END);
        messages.leaves(packet, LENGTH);
    }

    private void look(long logPosition) {
        final CanvassPositionEncoder message = new CanvassPositionEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        frame(packet, message.logPosition(logPosition).encodedLength());
        messages.leaves(packet, LENGTH);
    }

    private void requestVotes(long logPosition) {
        election.set(ElectionState.CANDIDATE_BALLOT.code());
        final RequestVoteEncoder message = new RequestVoteEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        frame(packet, message.candidateTermId(7).logPosition(logPosition).encodedLength());
        messages.leaves(packet, LENGTH);
    }

    private void vote(long logPosition) {
        final VoteEncoder message = new VoteEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        message.candidateTermId(7)
                .logLeadershipTermId(6)
                .logPosition(logPosition)
                .vote(BooleanType.TRUE);
        frame(packet, message.encodedLength());
    }

    private long countedPosition(long votersPosition) {
        vote(votersPosition);
        messages.check(packet, LENGTH);
        return new VoteDecoder()
                .wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder())
                .logPosition();
    }

    private boolean isHeartbeat(long committed) {
        final CommitPositionEncoder message = new CommitPositionEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        frame(packet, message.leadershipTermId(7).logPosition(committed).encodedLength());
        messages.check(packet, LENGTH);
        return new CommitPositionDecoder()
                        .wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder())
                        .leadershipTermId()
                == 7;
    }

    private int arrivingSchema() {
        messages.check(packet, LENGTH);
        return new MessageHeaderDecoder().wrap(packet, MESSAGE).schemaId();
    }

    private boolean givesUpForCandidate(long term) {
        final RequestVoteEncoder message = new RequestVoteEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        frame(packet, message.candidateTermId(term).encodedLength());
        return arrivingSchema() != MessageHeaderDecoder.SCHEMA_ID;
    }

    private boolean givesUpForCommit(long term) {
        final CommitPositionEncoder message = new CommitPositionEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        frame(packet, message.leadershipTermId(term).encodedLength());
        return arrivingSchema() != MessageHeaderDecoder.SCHEMA_ID;
    }

    private boolean givesUpForLeader(long term) {
        leader(term, END, END);
        return arrivingSchema() != MessageHeaderDecoder.SCHEMA_ID;
    }

    private boolean follows(long kept, long committed) {
        leader(7, kept, committed);
        messages.check(packet, LENGTH);
        return new NewLeadershipTermDecoder()
                        .wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder())
                        .leaderMemberId()
                == 2;
    }

    @ParameterizedTest
    @EnumSource(ElectionState.class)
    void shouldGiveUpOnlyWhileItWaitsForFollowers(ElectionState state) {
        final boolean waits = state == ElectionState.LEADER_LOG_REPLICATION || state == ElectionState.LEADER_READY;
        lead(7, state);
        assertThat(givesUpForCandidate(8)).isEqualTo(waits);
        lead(7, state);
        assertThat(givesUpForCommit(8)).isEqualTo(waits);
        lead(7, state);
        assertThat(givesUpForLeader(8)).isEqualTo(waits);
    }

    @Test
    void shouldGiveUpOnceAndOnlyForANewerTerm() {
        lead(7, ElectionState.LEADER_READY);
        assertThat(givesUpForCandidate(7)).isFalse();
        assertThat(givesUpForCommit(6)).isFalse();
        assertThat(givesUpForCommit(8)).isTrue();
        assertThat(givesUpForCommit(8)).isFalse();
    }

    @Test
    void shouldSayWhyItGivesUp() {
        lead(7, ElectionState.LEADER_READY);
        leader(8, END, END);
        assertThat(OutdatedLeader.explain(new ClusterException("expected schemaId=111, actual=" + arrivingSchema())))
                .hasMessage("WARN - a newer term began while this member waited for its followers");
        final Throwable other = new ClusterException("expected schemaId=111, actual=3");
        assertThat(OutdatedLeader.explain(other)).isSameAs(other);
    }

    @Test
    void shouldFollowWhenItsLogWasCounted() {
        assertThat(follows(END, 0)).as("before it has said anything").isFalse();
        look(END);
        assertThat(follows(END, 0)).isFalse();
        assertThat(follows(END, END)).isTrue();
    }

    @Test
    void shouldFollowAtOnceWhereNothingOfItsLogCanBeCounted() {
        look(END);
        assertThat(follows(0, 0)).isTrue();
        look(0);
        assertThat(follows(END, 0)).isTrue();
    }

    @Test
    void shouldTakeNoHeartbeatFromALeaderThatItIgnores() {
        look(END);
        assertThat(isHeartbeat(0)).isFalse();
        assertThat(isHeartbeat(END)).isTrue();
        look(0);
        assertThat(isHeartbeat(0)).isTrue();
    }

    @Test
    void shouldCountVotersUpToItsOwnLogIfItsLastCanvassIsOutdated() {
        look(0);
        requestVotes(END);
        assertThat(countedPosition(END - 64)).isEqualTo(END - 64);
        look(2 * END);
        requestVotes(END);
        assertThat(countedPosition(2 * END)).isEqualTo(END);
    }

    @Test
    void shouldNotFollowAnUninformedLeaderIfItsLastCanvassIsOutdated() {
        look(0);
        vote(END);
        messages.leaves(packet, LENGTH);
        assertThat(follows(END, 0)).isFalse();
    }
}
