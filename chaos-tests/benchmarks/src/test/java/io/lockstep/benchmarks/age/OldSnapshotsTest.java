package io.lockstep.benchmarks.age;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.maintenance.Retention;
import io.lockstep.clusternode.maintenance.Snapshots;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Thins the snapshots of a generated past with a real archive. */
@Tag("slow")
final class OldSnapshotsTest {
    /** The four days before it are in one of the thinning's weeks, which begin on Thursday. */
    private static final long END_NS = Instant.parse("2026-03-10T12:00:00Z").toEpochMilli() * 1_000_000;

    @Test
    void shouldCompressOneADayAndReplayFromIt(@TempDir Path directory) throws IOException {
        final NodeConfig config = NodeConfig.load(
                null,
                List.of("data-dir=" + directory, "cell-identity=\"0123456789abcdef\"", "retain.thin-snapshots=true"));
        assertThat(PastTrading.generate(config, 4, END_NS, false)).isEqualTo(4 * PastTrading.TRADES_PER_YEAR / 365);
        final Path archive = directory.resolve("archive");
        assertThat(SegmentNames.list(archive)).hasSize(1 + 2 * 4 * 24);

        try (DataDirectory data = new DataDirectory(directory);
                Recorder recorder = new Recorder(config, data.archive());
                Snapshots snapshots = new Snapshots(data.cluster(), config.upkeep())) {
            final Retention retention = new Retention(config, data, recorder::connect);
            assertThat(retention.tidy(snapshots.old(3))).as("more are due").isTrue();
            assertThat(retention.tidy(snapshots.old(3))).isFalse();
        }

        assertThat(SegmentNames.list(archive))
                .as("the log, two days, and the first of the week")
                .hasSize(1 + 2 * 49);
        final Map<Long, ?> compressed = SegmentNames.list(directory.resolve(SegmentNames.OLD_SNAPSHOTS));
        assertThat(compressed).hasSize(2);
        final History history = History.open(directory, null);
        for (final long position : compressed.keySet()) {
            final Playhead earlier = history.before(position - 1, new Watcher() {});
            final Playhead loaded = history.before(position, new Watcher() {});
            assertThat(loaded.position()).isEqualTo(position);
            earlier.moveTo(position + 100_000);
            loaded.moveTo(position + 100_000);
            assertThat(loaded.host().hash()).isEqualTo(earlier.host().hash());
        }
    }
}
