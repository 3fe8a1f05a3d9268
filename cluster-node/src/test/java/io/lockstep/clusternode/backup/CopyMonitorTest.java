package io.lockstep.clusternode.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopyMonitorTest {
    private static final ClusterMember[] MEMBERS = ClusterMember.parse("0,a:1,a:2,a:3,a:4,a:5");

    @TempDir
    private Path directory;

    /** Whether the copy takes a snapshot that a member offers. */
    private static boolean takes(CopyMonitor watch, RecordingLog terms, long position) {
        final List<RecordingLog.Snapshot> offered =
                new ArrayList<>(List.of(new RecordingLog.Snapshot(1, 0, 0, position, 0, 0)));
        watch.onBackupResponse(MEMBERS, MEMBERS[0], offered);
        watch.onUpdatedRecordingLog(terms, offered);
        return !offered.isEmpty();
    }

    @Test
    void shouldBecomeWholeThoughTheNewestSnapshotIsAlwaysAhead() throws IOException {
        try (DataDirectory copy = new DataDirectory(directory);
                RecordingLog terms = new RecordingLog(
                        Files.createDirectories(copy.cluster().toPath()).toFile(), true)) {
            terms.appendTerm(0, 0, 0, 0);
            final CopyMonitor watch = new CopyMonitor(NodeConfig.load(null, List.of()), copy, false);
            assertThat(takes(watch, terms, 1_000))
                    .as("before the log is recorded")
                    .isFalse();

            watch.onLiveLogProgress(0, 0, 500);
            assertThat(takes(watch, terms, 2_000)).isTrue();
            watch.onLiveLogProgress(0, 0, 1_500);
            assertThat(takes(watch, terms, 3_000)).as("a second one ahead").isFalse();
            assertThat(watch.isWhole()).isFalse();

            watch.onLiveLogProgress(0, 0, 2_000);
            assertThat(watch.isOfUse()).isTrue();
            assertThat(takes(watch, terms, 4_000)).as("ahead of a whole copy").isFalse();
            assertThat(watch.snapshotPosition()).isEqualTo(2_000);
        }
    }
}
