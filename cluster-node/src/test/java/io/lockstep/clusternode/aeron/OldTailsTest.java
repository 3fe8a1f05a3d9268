package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.process.driver.PacketCheck;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member says of its log, in the packet that brings it. */
final class OldTailsTest {
    private static final int CONSENSUS = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final int FRAME = 96;
    private static final int BODY = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    @TempDir
    private Path clusterDir;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[2 * FRAME]);
    private final ElectionPhase phase = new ElectionPhase();
    private PacketCheck messages = PacketCheck.NONE;

    /** The member is in term 7. Of term 5, which nobody won, it knows nothing. */
    @BeforeEach
    void start() throws IOException {
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), true)) {
            log.appendTerm(0, 4, 0, 10);
            log.appendTerm(0, 6, 1_000, 20);
            log.appendTerm(0, 7, 3_000, 30);
        }
        final OldTails oldTails = new OldTails(clusterDir.toFile());
        oldTails.watch(term(7));
        enter(ElectionState.CLOSED);
        messages = new ConsensusMessages(oldTails, new KeptVotes(new VoteFile(clusterDir.toFile())), phase);
    }

    private void enter(ElectionState state) {
        phase.watch(term(state.code()));
    }

    private static AtomicCounter term(long value) {
        final CountersManager counters = new CountersManager(
                new UnsafeBuffer(new byte[4 * CountersReader.METADATA_LENGTH]),
                new UnsafeBuffer(new byte[4 * CountersReader.COUNTER_LENGTH]));
        final AtomicCounter term = counters.newCounter("term");
        term.set(value);
        return term;
    }

    private void tell(int offset, int stream, long term, long position) {
        packet.putInt(offset, BODY + CanvassPositionEncoder.BLOCK_LENGTH);
        packet.putByte(offset + HeaderFlyweight.FLAGS_FIELD_OFFSET, (byte) DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
        packet.putShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_DATA);
        packet.putInt(offset + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, stream);
        new CanvassPositionEncoder()
                .wrapAndApplyHeader(packet, offset + DataHeaderFlyweight.HEADER_LENGTH, new MessageHeaderEncoder())
                .logLeadershipTermId(term)
                .logPosition(position)
                .leadershipTermId(term)
                .followerMemberId(2);
    }

    private long heard(int offset) {
        final CanvassPositionDecoder heard = new CanvassPositionDecoder()
                .wrap(
                        packet,
                        offset + BODY,
                        CanvassPositionDecoder.BLOCK_LENGTH,
                        CanvassPositionDecoder.SCHEMA_VERSION);
        assertThat(heard.followerMemberId()).isEqualTo(2);
        return heard.logPosition();
    }

    private long settled(long term, long position) {
        tell(0, CONSENSUS, term, position);
        messages.check(packet, FRAME);
        return heard(0);
    }

    @Test
    void shouldCutWhatIsOfAnOlderTermToWhereTheNextBegan() {
        assertThat(settled(4, 5_000)).isEqualTo(1_000);
        assertThat(settled(6, 5_000)).isEqualTo(3_000);
        assertThat(settled(4, 800)).isEqualTo(800);
    }

    @Test
    void shouldCutWhatAMemberSaysWithItsVote() {
        canvass(7, 4_000);
        tell(0, CONSENSUS, 4, 5_000);
        new VoteEncoder()
                .wrapAndApplyHeader(packet, DataHeaderFlyweight.HEADER_LENGTH, new MessageHeaderEncoder())
                .candidateTermId(8)
                .logLeadershipTermId(4)
                .logPosition(5_000);
        messages.check(packet, FRAME);
        final VoteDecoder heard = new VoteDecoder()
                .wrapAndApplyHeader(packet, DataHeaderFlyweight.HEADER_LENGTH, new MessageHeaderDecoder());
        assertThat(heard.logPosition()).isEqualTo(1_000);
        assertThat(heard.candidateTermId()).isEqualTo(8);
    }

    @Test
    void shouldBelieveMembersOfItsOwnTerm() {
        assertThat(settled(7, 5_000)).isEqualTo(5_000);
        assertThat(settled(8, 5_000)).isEqualTo(5_000);
    }

    private void canvass(long ownTerm, long ownPosition) {
        tell(0, CONSENSUS, ownTerm, ownPosition);
        messages.leaves(packet, FRAME);
    }

    private long heardTerm() {
        return new CanvassPositionDecoder()
                .wrapAndApplyHeader(packet, DataHeaderFlyweight.HEADER_LENGTH, new MessageHeaderDecoder())
                .logLeadershipTermId();
    }

    @ParameterizedTest
    @CsvSource({
        "INIT, 8",
        "CANVASS, 8",
        "NOMINATE, 8",
        "CANDIDATE_BALLOT, 7",
        "LEADER_LOG_REPLICATION, 7",
        "LEADER_REPLAY, 7",
        "LEADER_INIT, 7"
    })
    void shouldCapALongerLogDuringAnElectionAndStillRankItHigher(ElectionState state, long expectedTerm) {
        enter(state);
        canvass(7, 4_000);
        assertThat(settled(7, 5_000)).isEqualTo(4_000);
        assertThat(heardTerm()).isEqualTo(expectedTerm);
        assertThat(settled(7, 4_000)).isEqualTo(4_000);
        assertThat(heardTerm()).isEqualTo(7);
    }

    @Test
    void shouldLookAtAllMessagesOfAPacket() {
        tell(0, CONSENSUS, 6, 5_000);
        tell(FRAME, CONSENSUS, 4, 5_000);
        messages.check(packet, 2 * FRAME);
        assertThat(heard(0)).isEqualTo(3_000);
        assertThat(heard(FRAME)).isEqualTo(1_000);
    }

    @Test
    void shouldLeaveOtherStreamsAlone() {
        tell(0, CONSENSUS + 1, 4, 5_000);
        messages.check(packet, FRAME);
        assertThat(heard(0)).isEqualTo(5_000);
    }

    /** A heartbeat has no length. */
    @Test
    void shouldLeaveHeartbeatsAlone() {
        packet.setMemory(0, packet.capacity(), (byte) 0);
        messages.check(packet, DataHeaderFlyweight.HEADER_LENGTH);
        messages.check(packet, FRAME);
        assertThat(packet.getInt(0)).isZero();
    }
}
