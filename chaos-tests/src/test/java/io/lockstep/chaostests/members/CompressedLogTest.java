package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.verify.Verification;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.backup.Backup;
import io.lockstep.codecs.FreePorts;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lagging members, readers and copies of a cluster that has compressed or deleted its old segments. */
@Tag("slow")
@Tag("long")
final class CompressedLogTest {
    @TempDir
    private Path directory;

    @TempDir
    private Path elsewhere;

    @Test
    void shouldServeTheWholeLogFromCompressedSegments() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1);
                ReaderProcess reader = new ReaderProcess(cluster)) {
            final MemberUnderTest leader = cluster.awaitLeader();
            final List<MemberUnderTest> followers = cluster.followersOf(leader);
            followers.getFirst().kill();
            final long end = growAndSnapshot(cluster);
            cluster.await(
                    "compression",
                    () -> leader.compressedEnd() >= end
                            && followers.getLast().compressedEnd() >= end
                            && Files.notExists(leader.directory().resolve("archive/0-0.rec")));

            followers.getFirst().start();
            cluster.converge();

            // This listener fails the stream at a gap.
            try (LiveEventStream stream = reader.observe(StreamStart.BEGINNING, EventListener.of(Set.of(), _ -> {}))) {
                cluster.await("the reader", () -> stream.position() > end);
            }

            cluster.client().load(true);
            DiskScenarios.replace(cluster, followers.getLast(), "--fetch");
            cluster.await("it to join", () -> !followers.getLast().isInElection());
            DiskScenarios.replace(cluster, followers.getFirst(), "--from=" + leader.directory());
            cluster.converge();
            assertThat(followers.getFirst().compressedEnd()).isGreaterThanOrEqualTo(end);
            backUp(cluster);
            assertThat(cluster.witness().contradictions()).isEmpty();
        }
        assertThat(Verification.of(directory).findings()).isEmpty();
        assertThat(Verification.of(elsewhere).findings()).isEmpty();
    }

    @Test
    void shouldDeleteHistoryOnRequestAndVerifyTheRest() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 2, "retain.delete=true", "retain.days=0")) {
            final long end = growAndSnapshot(cluster);
            growAndSnapshot(cluster);
            cluster.await("deletion", () -> cluster.members().stream().allMatch(member -> member.logBegin() >= end));
            cluster.member(0).kill();
            cluster.startAll();
            cluster.converge();
        }
        assertThat(directory.resolve("node-0/archive")).isDirectoryNotContaining("glob:**/0-0.rec*");
        final Verification verification = Verification.of(directory);
        assertThat(verification.findings()).isEmpty();
        assertThat(verification.liveReportsCompared()).isPositive();
    }

    /** Returns the end of a segment that two snapshots follow. */
    private static long growAndSnapshot(MemberCluster cluster) {
        final MemberUnderTest leader = cluster.awaitLeader();
        final long end = (leader.commitPosition() / MemberCluster.TERM_LENGTH + 2) * MemberCluster.TERM_LENGTH;
        cluster.client().load(true);
        cluster.await("more segments", () -> leader.commitPosition() > end + MemberCluster.TERM_LENGTH);
        cluster.client().load(false);
        DiskScenarios.snapshot(cluster);
        DiskScenarios.snapshot(cluster);
        return end;
    }

    private void backUp(MemberCluster cluster) throws IOException {
        final List<String> settings = new ArrayList<>(cluster.member(0).settings());
        settings.add("backup=127.0.0.1:" + FreePorts.reserve(10));
        settings.add("data-dir=" + elsewhere);
        try (Backup backup = new Backup(NodeConfig.load(null, settings))) {
            BackupTest.await(
                    cluster,
                    backup,
                    "a compressed backup",
                    () -> backup.isWell() && Files.exists(elsewhere.resolve("archive/0-0.recz")));
        }
    }
}
