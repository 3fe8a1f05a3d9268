package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One follower has joined a new term and receives none of its entries, so the leader depends on a member that is catching up. */
@Tag("slow")
final class CatchUpTest {
    /** Heartbeats are still sent, and no timeout expires during the test's steps. */
    private static final long SLOW_PPM = -950_000;

    private static final long DELIVERY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SEVERAL_ORDERS_BYTES = 4_096;

    @TempDir
    private Path directory;

    private MemberCluster cluster;
    private MemberUnderTest leader;
    private MemberUnderTest follower;
    private MemberUnderTest late;

    @BeforeEach
    void beginTermWithoutCommits() throws IOException {
        cluster = new MemberCluster(directory, 1, "session-timeout=20s");
        cluster.client().load(true);
        cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        cluster.converge();
        late = cluster.awaitLeader();
        final List<MemberUnderTest> others = cluster.followersOf(late);
        cluster.network().openGap(others.get(0).id(), others.get(1).id(), FaultyNetwork.LOG);
        cluster.network().openGap(others.get(1).id(), others.get(0).id(), FaultyNetwork.LOG);
        cluster.freezeLog(late);
        late.kill();
        leader = cluster.awaitLeaderOtherThan(List.of(late));
        follower = others.get(others.getFirst() == leader ? 1 : 0);

        final long before = leader.recordedPosition();
        cluster.members().forEach(member -> member.settableClock().drift(SLOW_PPM));
        cluster.client().load(true);
        cluster.await("uncommitted orders", () -> leader.recordedPosition() > before + SEVERAL_ORDERS_BYTES);
        cluster.client().load(false);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotAcknowledgeInputsOfATermThatItHasNotRecorded(boolean isKilledToo) throws IOException {
        acknowledgeWithoutResponse(ElectionState.FOLLOWER_CATCHUP);
        leader.kill();
        if (isKilledToo) {
            late.kill();
            late.start();
        }
        heal();
        cluster.awaitLeaderOtherThan(List.of(leader));
        leader.start();
        tradeAndCheck();
    }

    @Test
    void shouldStopALeaderThatHasAppliedTheFirstEntryOfALostTerm() throws IOException {
        acknowledgeWithoutResponse(ElectionState.FOLLOWER_CATCHUP);
        replaceAndRestartLeader();
    }

    /** The leader is elected again, and the late member replicates the entries as those of an older term. */
    @Test
    void shouldStopALeaderThatHasAppliedALostTail() throws IOException {
        cluster.network().isolate(follower.id());
        leader.settableClock().drift(0);
        cluster.await("the leader to step down", leader::isInElection);
        acknowledgeWithoutResponse(ElectionState.FOLLOWER_LOG_REPLICATION);
        cluster.witness().forgetAfter(follower.commitPosition());
        replaceAndRestartLeader();
    }

    @Test
    void shouldCommitWithOnlyTheLateMember() throws IOException {
        late.start();
        cluster.await("all orders acknowledged", cluster.client()::isDone);
        heal();
        tradeAndCheck();
    }

    /** The late member does not learn of the commit. Its log keeps the old term, so the follower's shorter log outranks it. */
    private void acknowledgeWithoutResponse(ElectionState state) throws IOException {
        final long acknowledged = cluster.client().acknowledged();
        final Gap entries = cluster.network().openGap(leader.id(), late.id(), FaultyNetwork.LOG);
        late.start();
        cluster.await("the late member in " + state, () -> late.isIn(state));
        cluster.network().cutStream(leader.id(), late.id(), FaultyNetwork.CONSENSUS);
        final long committed = leader.commitPosition();
        cluster.network().fill(entries);
        cluster.await("a commit", () -> leader.commitPosition() > committed);
        cluster.pass(DELIVERY_NS);
        assertThat(cluster.client().acknowledged()).isEqualTo(acknowledged);
    }

    private void replaceAndRestartLeader() throws IOException {
        cluster.network().isolate(leader.id());
        cluster.network().join(follower.id(), late.id());
        cluster.members().forEach(member -> member.settableClock().drift(0));
        cluster.awaitLeaderOtherThan(List.of(leader));
        heal();
        cluster.await("the former leader to stop", leader::hasStoppedItself);
        cluster.pass(DELIVERY_NS); // it must not continue its election while its process ends
        cluster.startAll();
        assertThat(cluster.errors().otherThan(ExpectedErrors.ALWAYS))
                .singleElement()
                .asString()
                .contains("rebuilds its state");
        cluster.errors().excuse("rebuilds its state");
        tradeAndCheck();
    }

    private void heal() {
        cluster.network().heal();
        cluster.members().forEach(member -> member.settableClock().drift(0));
    }

    private void tradeAndCheck() throws IOException {
        cluster.client().load(true);
        cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        cluster.converge();
        new FinalChecks(cluster).run();
    }
}
