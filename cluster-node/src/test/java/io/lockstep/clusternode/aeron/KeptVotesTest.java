package io.lockstep.clusternode.aeron;

import static io.lockstep.clusternode.aeron.ConsensusPacket.LENGTH;
import static io.lockstep.clusternode.aeron.ConsensusPacket.MESSAGE;
import static io.lockstep.clusternode.aeron.ConsensusPacket.frame;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that has voted for a leader of term 7 hears of others, in the packets that tell of them. */
final class KeptVotesTest {
    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @TempDir
    private Path clusterDir;

    private PacketCheck messages = PacketCheck.NONE;

    @BeforeEach
    void start() throws IOException {
        startMember();
        vote(7, BooleanType.TRUE);
        vote(9, BooleanType.FALSE);
    }

    private void startMember() throws IOException {
        final File directory = clusterDir.toFile();
        messages = new ConsensusMessages(
                new OldTails(directory), new KeptVotes(new VoteFile(directory)), new ElectionPhase());
    }

    private void vote(long term, BooleanType vote) {
        final VoteEncoder message = new VoteEncoder().wrapAndApplyHeader(packet, MESSAGE, header);
        frame(
                packet,
                message.candidateTermId(term)
                        .candidateMemberId(1)
                        .followerMemberId(0)
                        .vote(vote)
                        .encodedLength());
        messages.leaves(packet, LENGTH);
    }

    /** Member 2 leads; the kind of the message that arrives. */
    private int leads(long term) {
        frame(
                packet,
                new NewLeadershipTermEncoder()
                        .wrapAndApplyHeader(packet, MESSAGE, header)
                        .logLeadershipTermId(5)
                        .leadershipTermId(term)
                        .logPosition(4_096)
                        .leaderMemberId(2)
                        .encodedLength());
        messages.check(packet, LENGTH);
        return new MessageHeaderDecoder().wrap(packet, MESSAGE).templateId();
    }

    private CommitPositionDecoder commits(long term) {
        return commits(2, term);
    }

    private CommitPositionDecoder commits(int member, long term) {
        frame(
                packet,
                new CommitPositionEncoder()
                        .wrapAndApplyHeader(packet, MESSAGE, header)
                        .leadershipTermId(term)
                        .logPosition(4_096)
                        .leaderMemberId(member)
                        .encodedLength());
        messages.check(packet, LENGTH);
        return new CommitPositionDecoder().wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder());
    }

    @Test
    void shouldTakeAnOlderLeaderForOneThatLooksForALeader() {
        assertThat(leads(6)).isEqualTo(CanvassPositionDecoder.TEMPLATE_ID);
        final CanvassPositionDecoder heard =
                new CanvassPositionDecoder().wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder());
        assertThat(heard.followerMemberId()).isEqualTo(2);
        assertThat(heard.logLeadershipTermId()).isEqualTo(5);
        assertThat(heard.leadershipTermId()).isEqualTo(6);
        assertThat(heard.logPosition()).isZero();
    }

    @Test
    void shouldHearOfLeadersThatItMayFollow() {
        assertThat(leads(7)).isEqualTo(NewLeadershipTermDecoder.TEMPLATE_ID);
        assertThat(leads(8)).isEqualTo(NewLeadershipTermDecoder.TEMPLATE_ID);
        assertThat(commits(7).leaderMemberId()).isEqualTo(2);
    }

    /** Otherwise it would wait for as long as the old leader is there. */
    @Test
    void shouldNotTakeAnOlderLeadersWordForALifeSign() {
        final CommitPositionDecoder heard = commits(6);
        assertThat(heard.leaderMemberId()).isEqualTo(Aeron.NULL_VALUE);
        assertThat(heard.leadershipTermId())
                .as("older than the term of a member that has just started")
                .isLessThan(Aeron.NULL_VALUE);
    }

    /** As a winner on Aeron 1.49 or older sends it. */
    @Test
    void shouldAcceptACommitOfAnOlderTermOnlyFromTheAnnouncedLeader() {
        leads(6);
        assertThat(commits(6).leaderMemberId()).isEqualTo(Aeron.NULL_VALUE);
        leads(7);
        assertThat(commits(6).leaderMemberId()).isEqualTo(2);
        assertThat(commits(1, 6).leaderMemberId()).isEqualTo(Aeron.NULL_VALUE);
        vote(10, BooleanType.TRUE);
        assertThat(commits(6).leaderMemberId()).isEqualTo(Aeron.NULL_VALUE);
        assertThat(commits(7).leaderMemberId()).isEqualTo(Aeron.NULL_VALUE);
    }

    @Test
    void shouldKnowItsVoteWhenItStartsAgain() throws IOException {
        startMember();
        assertThat(leads(6)).isEqualTo(CanvassPositionDecoder.TEMPLATE_ID);
        assertThat(leads(7)).isEqualTo(NewLeadershipTermDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldKeepItsCandidacyAndStillFollowTheLeaderThatItVotedFor() throws IOException {
        frame(
                packet,
                new RequestVoteEncoder()
                        .wrapAndApplyHeader(packet, MESSAGE, header)
                        .candidateTermId(9)
                        .encodedLength());
        messages.leaves(packet, LENGTH);
        startMember();
        assertThat(new VoteFile(clusterDir.toFile()).newestTerm()).isEqualTo(9);
        assertThat(leads(7)).isEqualTo(NewLeadershipTermDecoder.TEMPLATE_ID);
    }

    private int acknowledgingMember(long term, int flags) {
        frame(
                packet,
                new AppendPositionEncoder()
                        .wrapAndApplyHeader(packet, MESSAGE, header)
                        .leadershipTermId(term)
                        .followerMemberId(0)
                        .flags((short) flags)
                        .encodedLength());
        messages.leaves(packet, LENGTH);
        return new AppendPositionDecoder()
                .wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder())
                .followerMemberId();
    }

    @Test
    void shouldAcknowledgeAnOlderTermOnlyWhileCatchingUpWithANewLeader() {
        assertThat(acknowledgingMember(7, 0)).isZero();
        assertThat(acknowledgingMember(6, 0)).isEqualTo(Aeron.NULL_VALUE);
        assertThat(acknowledgingMember(6, 1)).isEqualTo(Aeron.NULL_VALUE);
        leads(7);
        assertThat(acknowledgingMember(6, 1)).isZero();
        assertThat(acknowledgingMember(6, 0)).isEqualTo(Aeron.NULL_VALUE);
    }

    /** The power went while the file was made. */
    @Test
    void shouldStartWithAVoteThatNobodyHasHeardOf() throws IOException {
        try (Stream<Path> files = Files.list(clusterDir)) {
            for (Path file : files.toList()) {
                Files.write(file, new byte[3]);
            }
        }
        startMember();
        assertThat(leads(6)).isEqualTo(NewLeadershipTermDecoder.TEMPLATE_ID);
    }

    /** Its disk is gone. */
    @Test
    void shouldNotCastAVoteThatItCannotKeep() throws IOException {
        IoUtil.delete(clusterDir.toFile(), false);
        vote(8, BooleanType.TRUE);
        assertThat(cast().vote()).isEqualTo(BooleanType.FALSE);
        Files.createDirectory(clusterDir);
        vote(8, BooleanType.TRUE);
        assertThat(cast().vote()).isEqualTo(BooleanType.TRUE);
    }

    private VoteDecoder cast() {
        return new VoteDecoder().wrapAndApplyHeader(packet, MESSAGE, new MessageHeaderDecoder());
    }
}
