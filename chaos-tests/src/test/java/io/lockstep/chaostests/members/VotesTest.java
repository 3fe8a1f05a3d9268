package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member that has voted for a new leader hears of the old one again, and not of the new one. Without {@code KeptVotes} it helps the
 * old one to commit what the new one, which it has elected, does not know; and that is lost when they all hear of each other.
 */
@Tag("slow")
final class VotesTest {
    /** A tenth of the speed, so that the test sees a ballot before it ends. */
    private static final long SLOW_PPM = -900_000;

    /** How long the test watches for a commit that must not happen. */
    private static final long WATCH_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long REJOIN_NS = TimeUnit.SECONDS.toNanos(5);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotFollowAnOlderLeaderThanItVotedFor(boolean isKilled) throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.converge();
            final MemberUnderTest old = cluster.awaitLeader();
            final List<MemberUnderTest> others = cluster.followersOf(old);
            cluster.freezeLog(old); // a candidate with the longer log would wait for its voter to replicate
            others.forEach(other -> cluster.network().part(old.id(), other.id()));
            cluster.network().part(others.get(0).id(), others.get(1).id());
            cluster.await("two who miss the leader", () -> others.stream().allMatch(MemberUnderTest::isInElection));
            final MemberUnderTest voter = holdBallot(cluster, others);
            final MemberUnderTest candidate = others.get(others.getFirst() == voter ? 1 : 0);

            if (isKilled) {
                voter.kill();
            }
            cluster.network().cutStream(candidate.id(), voter.id(), FaultyNetwork.ANY);
            endBallot(cluster, candidate);
            cluster.network().join(old.id(), voter.id());
            voter.start();
            cluster.members().forEach(member -> member.settableClock().drift(0));
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);

            cluster.network().heal();
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.converge();
            new FinalChecks(cluster).run();
        }
    }

    /** The old leader's announcement arrives before the vote, behind a lost packet, and is read only after the vote. */
    @Test
    void shouldNotAcknowledgeToAnOlderLeaderWhoseAnnouncementWasDelayed() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1, "session-timeout=20s")) {
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.converge();
            final MemberUnderTest old = cluster.awaitLeader();
            final List<MemberUnderTest> others = cluster.followersOf(old);
            cluster.freezeLog(old);
            final MemberUnderTest voter = voteBehindGaps(cluster, old, others);
            final MemberUnderTest candidate = others.get(others.getFirst() == voter ? 1 : 0);

            cluster.network().isolate(candidate.id());
            endBallot(cluster, candidate);
            others.forEach(other -> other.settableClock().drift(0));
            cluster.await("the end of the ballot", () -> voter.isIn(ElectionState.CANVASS));
            voter.settableClock().drift(SLOW_PPM);
            cluster.network().join(old.id(), voter.id());
            cluster.network().fillGaps();
            cluster.pass(REJOIN_NS, () -> !voter.isInElection());

            final long before = cluster.client().acknowledged();
            cluster.client().load(true);
            cluster.pass(WATCH_NS);
            assertThat(cluster.client().acknowledged())
                    .as("committed by the old leader")
                    .isEqualTo(before);

            cluster.members().forEach(member -> member.settableClock().drift(0));
            cluster.network().heal();
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.converge();
            new FinalChecks(cluster).run();
        }
    }

    /** Both followers time out, and the leader answers their canvass behind a gap. Returns the one that votes. */
    private static MemberUnderTest voteBehindGaps(
            MemberCluster cluster, MemberUnderTest old, List<MemberUnderTest> others) {
        cluster.network().forgetDeliveries();
        others.forEach(other -> cluster.network().openGap(old.id(), other.id(), FaultyNetwork.CONSENSUS));
        cluster.network().part(others.get(0).id(), others.get(1).id());
        cluster.await("two who miss the leader", () -> others.stream().allMatch(MemberUnderTest::isInElection));
        others.forEach(other -> cluster.awaitMessage(old, other, NewLeadershipTermDecoder.TEMPLATE_ID));
        others.forEach(other -> cluster.network().cutStream(other.id(), old.id(), FaultyNetwork.CONSENSUS));
        return holdBallot(cluster, others);
    }

    /** Connects two members, and stops their clocks when one has voted, so that the ballot stays open. Returns the voter. */
    private static MemberUnderTest holdBallot(MemberCluster cluster, List<MemberUnderTest> both) {
        both.forEach(member -> member.settableClock().drift(SLOW_PPM));
        cluster.network().forgetDeliveries();
        cluster.network().join(both.get(0).id(), both.get(1).id());
        cluster.await("a vote", () -> both.stream().anyMatch(member -> member.isIn(ElectionState.FOLLOWER_BALLOT)));
        both.forEach(member -> member.settableClock().stop());
        final int voter = both.getFirst().isIn(ElectionState.FOLLOWER_BALLOT) ? 0 : 1;
        cluster.awaitMessage(both.get(voter), both.get(1 - voter), VoteDecoder.TEMPLATE_ID);
        return both.get(voter);
    }

    /** The step ends the ballot, and is short enough for the voter's position to count still. */
    private static void endBallot(MemberCluster cluster, MemberUnderTest candidate) {
        candidate.settableClock().step(MemberCluster.HEARTBEAT_TIMEOUT_NS / 2);
        candidate.settableClock().drift(SLOW_PPM);
        cluster.await("a new leader that nobody hears", () -> candidate.isIn(ElectionState.LEADER_READY));
    }
}
