package io.lockstep.chaostests.members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class ClockSkewTest {
    @Test
    void shouldCompareHashesWhileTheLogsTimeIsBehindTheMembersClocks(@TempDir Path directory) throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            cluster.converge();
            cluster.members().forEach(member -> member.settableClock().drift(-900_000));
            cluster.pass(TimeUnit.SECONDS.toNanos(7));
            cluster.members().forEach(member -> member.settableClock().drift(0));
            final MemberUnderTest leader = cluster.awaitLeader();
            final long agreed = leader.state().agreed();

            cluster.client().load(true);

            cluster.await("further hash reports", () -> leader.state().agreed() >= agreed + MemberCluster.MEMBERS);
            cluster.converge();
            new FinalChecks(cluster).run();
        }
    }
}
