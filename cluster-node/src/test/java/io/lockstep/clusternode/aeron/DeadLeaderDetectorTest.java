package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.clusternode.config.MemberAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 follows member 0. Two loopback sockets stand in for the leader's consensus port and the follower's log port. */
final class DeadLeaderDetectorTest {
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    private static final int SESSION = 77;
    private static final int CHECKS = 5;

    private final LeaderStream stream = new LeaderStream();
    private DatagramChannel leaderPort;
    private DatagramChannel logPort;
    private DeadLeaderDetector detector;
    private boolean isFollower = true;

    @BeforeEach
    void follow() throws IOException {
        leaderPort = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        logPort = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        logPort.configureBlocking(false);
        final MemberAddresses.Address leader =
                new MemberAddresses.Address(HOST, leaderPort.socket().getLocalPort() - 3);
        final MemberAddresses.Address follower =
                new MemberAddresses.Address(HOST, logPort.socket().getLocalPort() - 4);
        detector = new DeadLeaderDetector(
                new MemberAddresses(List.of(leader, follower, follower)), 1, stream, () -> isFollower);
        commit(0, 3);
        receive(SESSION, 5, 1_024, 96);
    }

    @AfterEach
    void close() throws IOException {
        detector.close();
        leaderPort.close();
        logPort.close();
    }

    private void commit(int leaderId, long term) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[ConsensusPacket.LENGTH]);
        new CommitPositionEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .leaderMemberId(leaderId)
                .leadershipTermId(term);
        stream.onCommit(message, 0, new MessageHeaderDecoder());
    }

    private void receive(int session, int termId, int termOffset, int length) {
        final DataHeaderFlyweight packet = new DataHeaderFlyweight(new UnsafeBuffer(new byte[length]));
        packet.sessionId(session)
                .streamId(100)
                .termId(termId)
                .termOffset(termOffset)
                .frameLength(length);
        stream.onPacket(packet, length);
    }

    private @Nullable DataHeaderFlyweight noticeAfter(Runnable eachPeriod) throws IOException {
        for (int i = 0; i < CHECKS; i++) {
            eachPeriod.run();
            detector.check();
        }
        final ByteBuffer notice = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
        return logPort.receive(notice) == null ? null : new DataHeaderFlyweight(notice);
    }

    @Test
    void shouldEndTheStreamAfterItsLastByteWhenTheLeadersPortIsClosed() throws IOException {
        receive(SESSION, 4, 4_096, 96);
        commit(2, 2);
        leaderPort.close();
        assertThat(noticeAfter(() -> {})).isNotNull().satisfies(notice -> {
            assertThat(DataHeaderFlyweight.isEndOfStream(notice)).isTrue();
            assertThat(List.of(notice.sessionId(), notice.streamId(), notice.termId(), notice.termOffset()))
                    .containsExactly(SESSION, 100, 5, 1_120);
        });
    }

    @Test
    void shouldLeaveAPausedLeaderToTheHeartbeatTimeout() throws IOException {
        assertThat(noticeAfter(() -> {})).isNull();
    }

    @Test
    void shouldIgnoreAClosedPortWhileTheLogArrives() throws IOException {
        leaderPort.close();
        assertThat(noticeAfter(() -> receive(SESSION, 5, 1_024, 96))).isNull();
    }

    @Test
    void shouldDoNothingDuringAnElection() throws IOException {
        leaderPort.close();
        isFollower = false;
        assertThat(noticeAfter(() -> {})).isNull();
    }

    @Test
    void shouldFollowANewStreamAndTermIdsThatWrap() {
        receive(SESSION + 1, -9, 0, 64);
        assertThat(new DataHeaderFlyweight(new UnsafeBuffer(stream.endOfStream())).termId())
                .isEqualTo(-9);
        receive(SESSION + 2, Integer.MAX_VALUE, 128, 64);
        receive(SESSION + 2, Integer.MIN_VALUE, 0, 64);
        assertThat(new DataHeaderFlyweight(new UnsafeBuffer(stream.endOfStream())).termId())
                .isEqualTo(Integer.MIN_VALUE);
    }

    @Test
    void shouldNominateInTurnOnlyOnceAfterTheStreamHasEnded() {
        final double random = new Random(1).nextDouble();
        assertThat(order(1).nextDouble()).isEqualTo(random);
        stream.onPacket(new UnsafeBuffer(stream.endOfStream()), DataHeaderFlyweight.HEADER_LENGTH);
        final Random next = order(1);
        assertThat(next.nextDouble()).isZero();
        assertThat(order(2).nextDouble()).isEqualTo(0.4);
        assertThat(next.nextDouble()).as("after a split vote").isEqualTo(random);
    }

    private Random order(int memberId) {
        final Random order = new NominationOrder(stream, memberId, 3, 50, 500);
        order.setSeed(1);
        return order;
    }
}
