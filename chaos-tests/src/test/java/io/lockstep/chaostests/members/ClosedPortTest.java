package io.lockstep.chaostests.members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heartbeat timeout here is longer than any wait of the test, so only the closed port can start the election. */
@Tag("slow")
final class ClosedPortTest {
    @TempDir
    private Path directory;

    @Test
    void shouldReplaceAKilledLeaderBeforeTheHeartbeatTimeout() throws IOException {
        try (MemberCluster cluster = new MemberCluster(
                directory,
                1,
                "leader-heartbeat-timeout=70s",
                "startup-canvass-timeout=140s",
                "log-term-length=1M",
                "segment-length=1M")) {
            cluster.await("all to join", () -> cluster.members().stream().noneMatch(MemberUnderTest::isInElection));
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            final MemberUnderTest killed = cluster.awaitLeader();
            killed.kill();
            cluster.awaitLeaderOtherThan(List.of(killed));
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        }
    }
}
