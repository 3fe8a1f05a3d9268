package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeState;
import io.lockstep.clusternode.monitoring.NodeCounters;
import io.lockstep.clusternode.service.HashReporter;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MaintenanceTest {
    private static final long LIMIT_SECONDS = 30;
    private static final int SOME_TURNS = 4;

    @TempDir
    private Path directory;

    /** Two snapshots of which one is kept, and whatever belongs to them. */
    private void write(DataDirectory data) throws IOException {
        Files.createDirectories(data.archive().toPath());
        Files.createDirectories(data.cluster().toPath());
        for (final String file : List.of("0-0.rec", "1-0.rec", "2-0.rec", "archive.catalog")) {
            Files.createFile(data.archive().toPath().resolve(file));
        }
        try (RecordingLog log = new RecordingLog(data.cluster(), true)) {
            log.appendTerm(0, 0, 0, 1);
            log.appendSnapshot(1, 0, 0, 10, 2, ConsensusModule.Configuration.SERVICE_ID);
            log.appendSnapshot(2, 0, 0, 20, 3, ConsensusModule.Configuration.SERVICE_ID);
        }
    }

    /** As where the place for it is on a machine that does not answer. */
    @Test
    void shouldWatchTheDiskWhileOldLogCannotGo() throws Exception {

        final NodeConfig config = NodeConfig.load(
                null,
                List.of(
                        "data-dir=" + directory,
                        "retain.cold-dir=" + directory.resolve("store"),
                        "retain.snapshots=1"));
        final CountDownLatch isAsked = new CountDownLatch(1);
        final AtomicInteger looks = new AtomicInteger();
        try (DataDirectory data = new DataDirectory(directory);
                RuntimeDirectory runtime = new RuntimeDirectory("upkeep-test");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                NodeCounters counters = new NodeCounters(driver.aeronDirectoryName())) {
            write(data);
            final NodeState state = new NodeState();
            final Retention retention = new Retention(config, data, () -> {
                isAsked.countDown();
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2 * LIMIT_SECONDS));
                throw new IllegalStateException("no answer");
            });
            try (Maintenance upkeep = new Maintenance(
                    config,
                    data,
                    state,
                    counters,
                    new HashReporter(config, state),
                    new FreeSpace(directory, 0, looks::incrementAndGet),
                    retention,
                    () -> {})) {
                assertThat(isAsked.await(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
                final int before = looks.get();
                final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
                while (looks.get() < before + SOME_TURNS) {
                    assertThat(System.nanoTime()).as("it looks no more").isLessThan(untilNs);
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
                }
                assertThat(upkeep.latestSnapshot().position()).isEqualTo(20);
            }
        }
    }
}
