package io.lockstep.clusternode.backup;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.AfterPowerCut;
import io.lockstep.clusternode.config.MemberAddresses;
import io.lockstep.clusternode.maintenance.LogCompression;
import io.lockstep.clusternode.maintenance.Retention;
import io.lockstep.clusternode.maintenance.Snapshots;
import io.lockstep.clusternode.repair.Scrubber;
import io.lockstep.clusternode.repair.Suspects;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.DataSwap;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.status.BackupStatus;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusServer;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A continuous backup: a {@link LiveCopy} with a status page and the same log retention as a member. */
public final class Backup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
    private static final String FOLLOWS = "the backup is following the cell";
    private static final long FETCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final NodeConfig config;
    private final DataDirectory data;
    private final Path unfinished;
    private final CopyMonitor watch;
    private final LiveCopy copy;
    private final Retention retention;
    private final CopyCompression compression;
    private final StatusServer statusServer;
    private final Scrubber scrubber;
    private final ErrorLines fetchErrors = new ErrorLines(LOG::warn);
    private long nextFetchNs = System.nanoTime();
    private long tidiedAt = -1;
    private String said = "";

    /** @param config of the members, with the backup's own {@code data-dir} and {@code http-host} */
    public Backup(NodeConfig config) throws IOException {
        this.config = config;
        final MemberAddresses.Address own = Objects.requireNonNull(config.backup(), "the setting backup");
        data = new DataDirectory(config.dataDir());
        unfinished = DataDirectory.unfinished(data.path());
        compression = new CopyCompression(config, data);
        LiveCopy begun = null;
        try {
            final boolean isWhole = prepare();
            new LogEndMarkers(data.path()).markAsBackup();
            watch = new CopyMonitor(config, data, isWhole);
            copy = begun = new LiveCopy(config, own, data, watch, false);
            retention = Retention.ofBackup(config, data, copy::connectToArchive);
            statusServer = new StatusServer(config.httpHost(), own.httpPort(), metrics(), this::status, this::isWell);
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(begun, data);
            throw e;
        }
        statusServer.watch(new FreeSpace(data.path(), config.upkeep().warnBelow()));
        statusServer.livesWhile(copy::isAlive);
        scrubber = new Scrubber(
                config,
                false,
                data,
                () -> watch.isOfUse() ? position() : 0,
                copy::connectToArchive,
                new Suspects(),
                watch::onEnd);
        statusServer.warnOf(() -> String.join("\n", scrubber.damage()));
        LOG.info("the backup is running, status at http://{}:{}/status", config.httpHost(), own.httpPort());
    }

    /**
     * One that never became whole begins anew.
     *
     * @return whether it is whole
     */
    private boolean prepare() throws IOException {
        if (Files.exists(unfinished)) {
            for (Path file : DataSwap.content(data.path())) {
                if (!file.equals(unfinished)) {
                    IoUtil.delete(file.toFile(), false);
                }
            }
            return false;
        }
        if (DataSwap.content(data.path()).isEmpty()) {
            Files.createFile(unfinished);
            DurableFiles.force(data.path());
            return false;
        }
        data.checkWhole();
        if (data.log() == null) {
            throw new CopySource.Misfit(data.path() + " is neither empty nor a backup: choose another directory");
        }
        LogCompression.removeLeftovers(data);
        AfterPowerCut.repair(data.archive(), data.cluster(), data.forcedLog(), true);
        return true;
    }

    /**
     * Does what is due; to be called a few times a second.
     *
     * @throws IOException with why, where the backup has ended
     */
    public void attend() throws IOException {
        watch.mustGoOn();
        final boolean isWhole = watch.isWhole();
        if (System.nanoTime() - nextFetchNs >= 0 || (isWhole && Files.exists(unfinished))) {
            nextFetchNs = System.nanoTime() + FETCH_INTERVAL_NS;
            copy.fetchAttachments(problem -> fetchErrors.onError(new IOException(problem)));
        }
        if (isWhole && Files.deleteIfExists(unfinished)) {
            DurableFiles.force(data.path());
        }
        say();
        compression.poll();
        if (watch.isWhole() && snapshotPosition() != tidiedAt) {
            tidy();
        }
    }

    private void say() {
        if (isWell() && !said.equals(FOLLOWS)) {
            said = FOLLOWS;
            LOG.info(FOLLOWS);
        } else if (watch.isStuck() && !said.equals(watch.trouble())) {
            said = watch.trouble();
            LOG.warn("the backup cannot follow the cell, and will retry: {}", said);
        }
    }

    /** Where that fails, the next snapshot brings another try. */
    private void tidy() {
        tidiedAt = snapshotPosition();
        try (Snapshots snapshots = new Snapshots(data.cluster(), config.upkeep())) {
            if (retention.tidy(snapshots.old(config.upkeep().retainSnapshots()))) {
                tidiedAt = -1;
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot delete old log segments: {}", e.toString());
        }
    }

    /** Whether it follows the cell, and a member could start from it. */
    public boolean isWell() {
        return watch.isOfUse() && !watch.isStuck() && Files.notExists(unfinished);
    }

    /** Up to where it has the log; 0 until it follows. */
    public long position() {
        return watch.position();
    }

    /** Of its last snapshot; members keep their log from there on. */
    public long snapshotPosition() {
        return watch.snapshotPosition();
    }

    private BackupStatus status() {
        return new BackupStatus(
                isWell() ? MemberStatus.Role.BACKUP : MemberStatus.Role.JOINING,
                position(),
                snapshotPosition(),
                retention.logBegin());
    }

    private CollectorRegistry metrics() {
        final CollectorRegistry registry = new CollectorRegistry();
        registry.register(new Collector() {
            @Override
            public List<MetricFamilySamples> collect() {
                return List.of(
                        new GaugeMetricFamily(
                                "lockstep_backup_position",
                                "Log position up to which the backup has copied the log",
                                (double) position()),
                        new GaugeMetricFamily(
                                "lockstep_backup_snapshot_position",
                                "Log position of the backup's last snapshot",
                                (double) snapshotPosition()));
            }
        });
        return registry;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(statusServer, scrubber, copy, data);
    }
}
