package io.lockstep.clusternode.repair;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.LogSync;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.config.RepairConfig;
import io.lockstep.clusternode.maintenance.Retention;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.DamagedSegmentException;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.ErrorLines;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rereads the log and the snapshots of a running member or backup at a limited rate, and repairs what is damaged. */
public final class Scrubber extends Collector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MIN_PERIOD_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_RETRY_NS = TimeUnit.MINUTES.toNanos(10);

    /** A short log is reread more often than the settings require, for a tenth of the time. */
    private static final int PERIOD_IN_PASSES = 10;

    private static final String METADATA = "metadata";

    private final DataDirectory data;
    private final RepairConfig config;
    private final SegmentRepair repair;
    private final LongSupplier logEnd;
    private final Supplier<AeronArchive> archive;
    private final Suspects suspects;
    private final Runnable onFailedFsync;
    private final ErrorLines errors = new ErrorLines(line -> LOG.warn("cannot scrub the log: {}", line));
    private final Thread thread = Thread.ofPlatform().daemon().name("scrubber").unstarted(this::run);
    private final Map<String, Finding> findings = new ConcurrentSkipListMap<>();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicLong repairs = new AtomicLong();
    private long nextReadNs = System.nanoTime();
    private volatile boolean running = true;

    private record Finding(String text, long foundNs, long retryNs) {}

    /**
     * @param isMember false for a backup
     * @param logEnd the position up to which the directory has the committed log; 0 until that is known
     */
    public Scrubber(
            NodeConfig config,
            boolean isMember,
            DataDirectory data,
            LongSupplier logEnd,
            Supplier<AeronArchive> archive,
            Suspects suspects,
            Runnable onFailedFsync) {
        this.config = config.upkeep().repair();
        this.data = data;
        this.logEnd = logEnd;
        this.archive = archive;
        this.suspects = suspects;
        this.onFailedFsync = onFailedFsync;
        repair = new SegmentRepair(config, isMember);
        thread.start();
    }

    /** One sentence for each damaged file that is not repaired yet. */
    public List<String> damage() {
        return findings.values().stream().map(Finding::text).toList();
    }

    private void run() {
        long dueNs = System.nanoTime() + MIN_PERIOD_NS;
        while (running) {
            final long startNs = System.nanoTime();
            try {
                checkSuspects();
                if (startNs - dueNs >= 0 && config.scrubRate() > 0 && logEnd.getAsLong() > 0) {
                    dueNs = startNs + MIN_PERIOD_NS;
                    pass();
                    dueNs = startNs
                            + Math.min(
                                    config.scrubIntervalNs(),
                                    Math.max(MIN_PERIOD_NS, PERIOD_IN_PASSES * (System.nanoTime() - startNs)));
                }
            } catch (CancellationException _) {
                return;
            } catch (SyncFailedException e) {
                LOG.error(LogSync.FAILURE, e.getMessage());
                onFailedFsync.run();
                return;
            } catch (DamagedDataException e) {
                report(METADATA, String.valueOf(e.getMessage()));
            } catch (IOException | RuntimeException | LinkageError e) {
                errors.onError(e);
            }
            LockSupport.parkNanos(running ? startNs + SECOND_NS - System.nanoTime() : 0);
        }
    }

    private void pass() throws IOException {
        for (final Segment segment : new Inventory(data).all(logEnd.getAsLong())) {
            if (!findings.containsKey(segment.name())
                    && segment.findDamage(this::pace).isPresent()) {
                check(segment.name());
            }
            checkSuspects();
        }
        for (final Recording snapshot : Recording.all(
                        data.path().resolve(SegmentNames.OLD_SNAPSHOTS).toFile())
                .values()) {
            checkThinned(snapshot);
        }
    }

    private void pace(int bytes) {
        bytesRead.addAndGet(bytes);
        final long nowNs = System.nanoTime();
        nextReadNs = nowNs + Math.max(0, nextReadNs - nowNs + bytes * SECOND_NS / config.scrubRate());
        while (running && nextReadNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(nextReadNs - System.nanoTime());
        }
        if (!running) {
            throw new CancellationException();
        }
    }

    private void checkSuspects() throws IOException {
        final Set<String> names = suspects.take();
        findings.forEach((name, finding) -> {
            if (System.nanoTime() - finding.retryNs >= 0) {
                names.add(name);
            } else {
                names.remove(name);
            }
        });
        for (final String name : names) {
            check(name);
        }
    }

    /** Takes a new inventory, because retention or compression may have removed the file since the pass began. */
    private void check(String name) throws IOException {
        final long end = running ? logEnd.getAsLong() : 0;
        if (end <= 0) {
            return;
        }
        final Inventory inventory = new Inventory(data);
        final Segment segment = inventory.all(end).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
        final String damage = segment == null
                ? null
                : segment.findDamage(FrameScan.FULL_SPEED).orElse(null);
        if (running && segment != null && damage != null) {
            LOG.warn("{}", damage);
            if (segment.isOfLog() && !segment.isFull()) {
                LockSupport.parkNanos(2 * SECOND_NS); // until the others have recorded its end as fsynced too
            }
            try {
                repair.repair(segment);
                repairs.incrementAndGet();
            } catch (SyncFailedException e) {
                throw e;
            } catch (IOException e) {
                if (!running || !inventory.isSuperseded(segment)) {
                    report(
                            name,
                            damage + ", and cannot be repaired yet (" + e.getMessage() + "). "
                                    + (segment.isOfLog()
                                            ? "See ops/runbooks/damaged-log.md"
                                            : "Run lockstep command snapshot"));
                    return;
                }
                discard(segment);
            }
        }
        findings.remove(name);
    }

    /** The wait for the next attempt doubles, because each one may download a segment from every member. */
    private void report(String name, String text) {
        final long nowNs = System.nanoTime();
        final Finding before = findings.get(name);
        if (before == null) {
            LOG.error("{}", text);
        }
        final long foundNs = before == null ? nowNs : before.foundNs;
        findings.put(name, new Finding(text, foundNs, nowNs + Math.clamp(nowNs - foundNs, SECOND_NS, MAX_RETRY_NS)));
    }

    private void discard(Segment segment) throws IOException {
        final Recording snapshot =
                Recording.all(data.archive()).get(segment.recording().id());
        if (snapshot != null) {
            snapshot.segments().values().forEach(SegmentRepair::keep);
            try (AeronArchive local = archive.get()) {
                Retention.removeSnapshot(local, snapshot);
            }
            LOG.warn("discarded the old snapshot in {}, which no member could supply", segment.file());
        }
    }

    /** Only the archive tools read these snapshots. Without one, they replay from an earlier one. */
    private void checkThinned(Recording snapshot) throws IOException {
        try {
            for (final Path file : snapshot.segments().values()) {
                if (SegmentNames.isCompressed(file)) {
                    CompressedSegment.verifyChecksums(file, this::pace);
                }
            }
        } catch (DamagedSegmentException e) {
            LOG.warn("discarding an old snapshot: {}", e.getMessage());
            for (final Path file : snapshot.segments().values()) {
                Files.move(file, Path.of(file + SegmentRepair.KEPT), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    @Override
    public List<MetricFamilySamples> collect() {
        return List.of(
                new CounterMetricFamily(
                        "lockstep_scrubbed_bytes_total",
                        "Bytes of the log and of snapshots that were reread",
                        bytesRead.doubleValue()),
                new CounterMetricFamily(
                        "lockstep_repaired_files_total",
                        "Segments that were restored from another member while running",
                        repairs.doubleValue()),
                new GaugeMetricFamily(
                        "lockstep_damaged_files", "Damaged files that are not repaired yet", findings.size()));
    }

    @Override
    public void close() {
        running = false;
        thread.interrupt();
        CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(2)));
    }
}
