package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.config.MaintenanceConfig;
import io.lockstep.clusternode.config.RepairConfig;
import io.lockstep.process.ProcessClock;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotsTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long BEGIN_NS = 1_000 * HOUR_NS;

    @TempDir
    private Path cluster;

    @Test
    void shouldBeDueByTimeAndByLength() {
        try (RecordingLog log = new RecordingLog(cluster.toFile(), true);
                Snapshots snapshots = new Snapshots(
                        cluster.toFile(),
                        new MaintenanceConfig(
                                HOUR_NS,
                                1_000,
                                0,
                                0,
                                0,
                                "",
                                0,
                                1,
                                List.of(),
                                0,
                                true,
                                false,
                                false,
                                new RepairConfig(0, 1, false)))) {
            snapshots.look(0);
            assertThat(snapshots.isDue(BEGIN_NS, 999)).isFalse();
            log.appendTerm(5, 0, 0, BEGIN_NS);
            snapshots.look(0);
            assertThat(snapshots.isDue(BEGIN_NS + HOUR_NS - 1, 999)).isFalse();
            assertThat(snapshots.isDue(BEGIN_NS + HOUR_NS, 0)).isFalse();
            assertThat(snapshots.isDue(BEGIN_NS + HOUR_NS, 999)).isTrue();

            log.appendSnapshot(7, 0, 0, 999, BEGIN_NS + HOUR_NS, 0);
            snapshots.look(0);
            assertThat(snapshots.latest().position()).isZero();
            log.appendSnapshot(8, 0, 0, 999, BEGIN_NS + HOUR_NS, ConsensusModule.Configuration.SERVICE_ID);
            snapshots.look(1);
            assertThat(snapshots.latest()).isEqualTo(new Snapshots.Taken(999, BEGIN_NS + HOUR_NS));
            assertThat(snapshots.isDue(BEGIN_NS + HOUR_NS + 1, 1_998)).isFalse();
            final long laterNs = BEGIN_NS + HOUR_NS + TimeUnit.MINUTES.toNanos(2);
            assertThat(snapshots.isDue(laterNs, 1_999)).isTrue();
            assertThat(snapshots.isDue(laterNs + 1, 2_999))
                    .as("it is being taken")
                    .isFalse();
            assertThat(snapshots.isDue(laterNs + TimeUnit.MINUTES.toNanos(1), 2_999))
                    .as("it has failed")
                    .isTrue();
        }
    }

    @Test
    void shouldBeDueByTimeInACopyOverTheNetwork() {
        try (RecordingLog log = new RecordingLog(cluster.toFile(), true);
                Snapshots snapshots = new Snapshots(
                        cluster.toFile(),
                        new MaintenanceConfig(
                                HOUR_NS,
                                0,
                                0,
                                0,
                                0,
                                "",
                                0,
                                1,
                                List.of(),
                                0,
                                true,
                                false,
                                false,
                                new RepairConfig(0, 1, false)))) {
            log.appendTerm(0, 0, 0, -1);
            snapshots.look(0);
            assertThat(snapshots.isDue(ProcessClock.epochNs(), 999)).isFalse();
            assertThat(snapshots.isDue(ProcessClock.epochNs() + HOUR_NS, 999)).isTrue();
        }
    }
}
