package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Aeron's #2147: a leader counts what a member says it has although that is of an older term, and so is something else. Here
 * it is steered into exactly that: a member comes back with a tail that nobody else has, while the only other follower lags.
 * Members cut what they are told to what can be true.
 */
@Tag("slow")
final class OldTailTest {
    private static final int JUNK = 3_000;
    private static final int PIECES_OF_JUNK = 8;
    private static final long SOON_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long the test watches for a commit that must not happen. */
    private static final long WATCH_NS = TimeUnit.SECONDS.toNanos(3);

    /** A reported position counts for one heartbeat timeout; on slow clocks that outlasts the test's steps. */
    private static final long SLOW_PPM = -900_000;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"killed", "cut off"})
    void shouldNotCountAnOldTail(String end) throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.client().load(false);
            final MemberUnderTest first = cluster.awaitLeader();
            final List<MemberUnderTest> others = cluster.followersOf(first);
            leaveTail(cluster, first, others);
            final MemberUnderTest second = cluster.awaitLeaderOtherThan(List.of(first));
            final MemberUnderTest third = others.get(others.get(0) == second ? 1 : 0);

            final long before = acknowledgedByOne(cluster, second, third);
            tellOfTail(cluster, first, second, third);
            assertThat(cluster.client().acknowledged())
                    .as("what only the leader has")
                    .isEqualTo(before);
            cluster.client().load(false);
            if (end.equals("killed")) {
                second.kill();
                cluster.network().heal();
            } else {
                cluster.network().heal();
                cluster.network().isolate(second.id());
            }
            cluster.awaitLeaderOtherThan(List.of(second));
            cluster.network().heal();
            second.start();
            cluster.converge();
        }
    }

    /** The old leader is heard once, while the others elect its successor, and then falls silent. */
    @Test
    void shouldNotCountAnOldTailThatWasReportedDuringTheElection() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1, "session-timeout=20s")) {
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.converge();
            final MemberUnderTest first = cluster.awaitLeader();
            final List<MemberUnderTest> others = cluster.followersOf(first);
            cluster.network().part(others.get(0).id(), others.get(1).id());
            leaveTail(cluster, first, others);
            cluster.await("two who miss the leader", () -> others.stream().allMatch(MemberUnderTest::isInElection));
            cluster.network().forgetDeliveries();
            first.start();
            others.forEach(other -> other.settableClock().drift(SLOW_PPM));
            cluster.network().join(others.get(0).id(), others.get(1).id());
            others.forEach(other -> cluster.network().cutStream(other.id(), first.id(), FaultyNetwork.ANY));
            cluster.await("a vote", () -> others.stream().anyMatch(other -> other.isIn(ElectionState.FOLLOWER_BALLOT)));
            others.forEach(other -> cluster.awaitMessage(first, other, CanvassPositionDecoder.TEMPLATE_ID));
            cluster.network().isolate(first.id());

            final MemberUnderTest second = cluster.awaitLeaderOtherThan(List.of(first));
            acknowledgedByOne(cluster, second, others.get(others.get(0) == second ? 1 : 0));

            cluster.members().forEach(member -> member.settableClock().drift(0));
            cluster.network().heal();
            cluster.converge();
        }
    }

    private static long acknowledgedByOne(MemberCluster cluster, MemberUnderTest leader, MemberUnderTest lagging) {
        cluster.await("all acknowledged", cluster.client()::isDone);
        cluster.network().cutStream(leader.id(), lagging.id(), FaultyNetwork.LOG);
        final long before = cluster.client().acknowledged();
        cluster.client().load(true);
        cluster.pass(SOON_NS);
        assertThat(cluster.client().acknowledged())
                .as("what only the leader has")
                .isEqualTo(before);
        return before;
    }

    /** It comes back, and the leader hears of its position; itself it hears nothing of the leader, nor of the other. */
    private static void tellOfTail(
            MemberCluster cluster, MemberUnderTest back, MemberUnderTest leader, MemberUnderTest other)
            throws IOException {
        cluster.network().cutStream(leader.id(), back.id(), FaultyNetwork.ANY);
        cluster.network().part(back.id(), other.id());
        cluster.network().forgetDeliveries();
        back.start();
        cluster.awaitMessage(back, leader, CanvassPositionDecoder.TEMPLATE_ID);
        cluster.pass(WATCH_NS);
    }

    /** The leader takes what nobody else gets, and dies. */
    private static void leaveTail(MemberCluster cluster, MemberUnderTest leader, List<MemberUnderTest> others)
            throws IOException {
        others.forEach(other -> cluster.network().cut(leader.id(), other.id()));
        final UnsafeBuffer junk = new UnsafeBuffer(new byte[JUNK]);
        final long before = leader.recordedPosition();
        for (int i = 0; i < PIECES_OF_JUNK; i++) {
            cluster.client().offer(junk, JUNK);
        }
        cluster.await("the tail on its disk", () -> leader.recordedPosition() > before + PIECES_OF_JUNK * JUNK);
        leader.kill();
    }
}
