package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.VoteDecoder;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What differs between Aeron's versions, and must hold after a change of version. Numbers are those of Aeron's pull requests. */
@Tag("slow")
@Tag("long")
final class AeronVersionTest {
    private static final long SLOW_PPM = -950_000;
    private static final long DELIVERY_NS = TimeUnit.SECONDS.toNanos(1);

    /** By then an observer without new entries has tried every member. */
    private static final long OBSERVER_ROUND_NS = TimeUnit.SECONDS.toNanos(12);

    /** Ends a ballot, and makes the positions in its votes too old to count. */
    private static final long EXPIRY_NS = 2 * MemberCluster.HEARTBEAT_TIMEOUT_NS;

    @TempDir
    private Path directory;

    private MemberCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new MemberCluster(
                directory, 1, "session-timeout=20s", "stall-timeout=30s"); // the tests hold back commits
        trade();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** #1898: a follower must not replay its tail for a winner that has announced it, but not committed it. */
    @Test
    void shouldNotShowAnUncommittedTailToAnObserver() throws IOException {
        final MemberUnderTest leader = cluster.awaitLeader();
        final List<MemberUnderTest> followers = cluster.followersOf(leader);
        cluster.await(
                "all to join", () -> followers.stream().allMatch(each -> !each.isInElection() && each.replays() == 0));
        try (ReaderProcess reader = new ReaderProcess(cluster);
                LiveEventStream observer = reader.observe(StreamStart.BEGINNING, EventListener.of(Set.of(), _ -> {}))) {
            cluster.await("a replay", () -> observer.position() > 0);
            final MemberUnderTest source = followers.get(followers.getFirst().replays() > 0 ? 0 : 1);
            followers.get(followers.getFirst() == source ? 1 : 0).stop();
            final long tail = leaveUncommittedTail(leader, source);
            final long committed = leader.commitPosition();
            winWithoutMajority(leader, source);

            cluster.pass(OBSERVER_ROUND_NS, () -> observer.position() > committed);
            assertThat(tail).isGreaterThan(committed);
            assertThat(leader.commitPosition()).isEqualTo(committed);
            assertThat(observer.position()).as("observed position").isLessThanOrEqualTo(committed);
            assertThat(source.commitPosition()).as("the bound of its replay").isLessThanOrEqualTo(committed);

            heal();
            cluster.startAll();
            cluster.await("the observer to read the tail once it is committed", () -> observer.position() >= tail);
        }
        cluster.errors().excuse("no connection established for replayChannel"); // the observer moves between members
        tradeAndCheck();
    }

    /** The follower records orders, but its acknowledgements are lost, so the leader steps down. Returns the end of its log. */
    private long leaveUncommittedTail(MemberUnderTest leader, MemberUnderTest follower) {
        leader.settableClock().drift(SLOW_PPM);
        follower.settableClock().drift(SLOW_PPM);
        cluster.network().cutStream(follower.id(), leader.id(), FaultyNetwork.CONSENSUS);
        cluster.client().load(true);
        cluster.await("a tail", () -> follower.recordedPosition() > leader.commitPosition() + 4_096);
        cluster.client().load(false);
        cluster.pass(DELIVERY_NS);
        final long tail = follower.recordedPosition();
        cluster.network().part(leader.id(), follower.id());
        runClocks();
        cluster.await("an election", () -> leader.isIn(ElectionState.CANVASS) && follower.isIn(ElectionState.CANVASS));
        return tail;
    }

    /** Only the candidate hears the other, so only it is nominated. After the vote it receives nothing. */
    private void winWithoutMajority(MemberUnderTest candidate, MemberUnderTest voter) {
        cluster.network().forgetDeliveries();
        cluster.members().forEach(member -> member.settableClock().drift(SLOW_PPM));
        cluster.network().join(candidate.id(), voter.id());
        cluster.network().cutStream(candidate.id(), voter.id(), FaultyNetwork.CONSENSUS);
        cluster.await("a candidate", () -> candidate.isIn(ElectionState.CANDIDATE_BALLOT));
        cluster.network().join(candidate.id(), voter.id());
        cluster.await("a vote", () -> voter.isIn(ElectionState.FOLLOWER_BALLOT));
        cluster.awaitMessage(voter, candidate, VoteDecoder.TEMPLATE_ID);
        cluster.network().cutStream(voter.id(), candidate.id(), FaultyNetwork.CONSENSUS);
        candidate.settableClock().step(EXPIRY_NS);
        runClocks();
        cluster.await("a winner", () -> candidate.isIn(ElectionState.LEADER_LOG_REPLICATION));
    }

    /** #1917: a leader must leave the state SNAPSHOT if its request for one is never committed. */
    @Test
    void shouldResumeAfterLosingTheLeadershipDuringAnUncommittedSnapshot() throws IOException {
        final MemberUnderTest deposed = cluster.awaitLeader();
        cluster.members().forEach(member -> member.settableClock().drift(SLOW_PPM));
        cluster.followersOf(deposed).forEach(other -> cluster.network().part(deposed.id(), other.id()));
        cluster.client().requestSnapshot();
        cluster.await(
                "an uncommitted snapshot",
                () -> deposed.isIn(ConsensusModule.State.SNAPSHOT)
                        && cluster.client().snapshots() > 0);
        runClocks();
        cluster.awaitLeaderOtherThan(List.of(deposed));
        assertThat(deposed.recordedSnapshots()).isEmpty();

        heal();
        trade();
        cluster.await("the former leader to be active", () -> deposed.isIn(ConsensusModule.State.ACTIVE));
        DiskScenarios.snapshot(cluster);
        tradeAndCheck();
    }

    /** After each term that it copies, the voter waits for a commit position, which {@code KeptVotes} must let through. */
    @Test
    void shouldCopySeveralTermsFromAWinnerOnAnOlderAeron() throws IOException {
        final MemberUnderTest voter = cluster.followersOf(cluster.awaitLeader()).getFirst();
        voter.stop();
        for (int term = 0; term < 2; term++) {
            final MemberUnderTest restarted = cluster.awaitLeader();
            restarted.stop();
            restarted.start();
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        }
        cluster.client().load(false);
        cluster.await("all orders acknowledged", cluster.client()::isDone);
        final MemberUnderTest winner = cluster.awaitLeader();
        voter.olderAeron().rewriteTo(winner.term());
        cluster.followersOf(winner).forEach(MemberUnderTest::stop);
        cluster.await("the leader to step down", winner::isInElection);

        voter.start();
        cluster.await(
                "the voter to join, or to give up",
                () -> (winner.leads() && !voter.isInElection())
                        || !commitTimeouts().isEmpty());
        assertThat(commitTimeouts()).isEmpty();
        voter.olderAeron().stopRewriting();
        cluster.startAll();
        tradeAndCheck();
    }

    private List<String> commitTimeouts() {
        return cluster.errors().otherThan(List.of()).stream()
                .filter(error -> error.contains("timeout awaiting commit position"))
                .toList();
    }

    private void heal() {
        cluster.network().heal();
        runClocks();
    }

    private void runClocks() {
        cluster.members().forEach(member -> member.settableClock().drift(0));
    }

    private void trade() {
        cluster.client().load(true);
        cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        cluster.converge();
    }

    private void tradeAndCheck() throws IOException {
        trade();
        new FinalChecks(cluster).run();
    }
}
