package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.process.log.StatusPages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the default durability, votes and terms are on disk at once, and the log shortly after it is written. */
@Tag("slow")
final class FsyncTest {
    /** Less than the 30 s after which Linux writes dirty pages back by itself. */
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(15);

    @TempDir
    private Path directory;

    @Test
    void shouldFsyncACandidatesOwnVoteTheCatalogAndTheGrowingSegment() throws IOException {
        assumeTrue(PageCache.isObservable(directory), "needs Linux and a temporary directory on ext4 or XFS");
        try (MemberCluster cluster = new MemberCluster(directory, 1, "segment-length=4M")) {
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            cluster.converge();
            final Path leader = cluster.awaitLeader().directory();
            assertThat(PageCache.isDirty(leader.resolve("cluster/node-state.dat")))
                    .as("own vote")
                    .isFalse();
            assertThat(PageCache.isDirty(leader.resolve("cluster/recording.log")))
                    .as("term")
                    .isFalse();
            assertThat(PageCache.isDirty(leader.resolve("archive/archive.catalog")))
                    .as("catalog")
                    .isFalse();
            assertThat(StatusPages.ask(cluster.address(), 0, "/metrics"))
                    .contains("\nlockstep_log_unsynced_age_seconds ");
            for (MemberUnderTest member : cluster.members()) {
                final Path segment = member.directory().resolve("archive/0-0.rec");
                assertThat(cluster.pass(LIMIT_NS, () -> !PageCache.isDirty(segment)))
                        .as("%s is fsynced", segment)
                        .isTrue();
            }
        }
    }
}
