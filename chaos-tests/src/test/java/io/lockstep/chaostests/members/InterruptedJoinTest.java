package io.lockstep.chaostests.members;

import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader's stream ends after a member's consensus module has joined it, and before its engine has. */
@Tag("slow")
@Tag("long")
final class InterruptedJoinTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"threads=few", "threads=many"})
    void shouldJoinAgainWithoutARestart(String threads) throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1, threads, "stall-timeout=60s")) {
            cluster.converge();
            final MemberUnderTest leader = cluster.awaitLeader();
            final MemberUnderTest joining = cluster.followersOf(leader).getFirst();
            joining.stop();
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.client().load(false);

            cluster.network().openGap(leader.id(), joining.id(), FaultyNetwork.LOG); // unread data would keep it open
            joining.engineThread().hold();
            joining.start();
            cluster.await(
                    "the recording of the catch-up",
                    () -> joining.isIn(ElectionState.FOLLOWER_CATCHUP_AWAIT) && joining.recordedPosition() > 0);
            cluster.network().isolate(joining.id());
            cluster.pass(2 * MemberCluster.SESSION_TIMEOUT_NS); // a silent stream ends after one session timeout
            joining.engineThread().release();

            cluster.await("a new election", () -> joining.isIn(ElectionState.CANVASS));
            cluster.await(
                    "the engine's warning",
                    () -> cluster.errors().otherThan(List.of()).stream()
                            .anyMatch(error -> error.contains("ended before the engine joined")));

            cluster.errors().excuse("clashing sessionId"); // the leader is still closing the first replay
            cluster.network().heal();
            cluster.converge();
            DiskScenarios.snapshot(cluster); // needs the engine's acknowledgements to be in sequence
            cluster.converge();
            new FinalChecks(cluster).run();
        }
    }
}
