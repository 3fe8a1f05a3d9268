package io.lockstep.clusternode.maintenance;

import io.aeron.AeronCounters;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeState;
import io.lockstep.clusternode.aeron.LogSync;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.monitoring.NodeCounters;
import io.lockstep.clusternode.repair.ChecksumRecorder;
import io.lockstep.clusternode.service.HashReporter;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The member's maintenance thread: the leader schedules snapshots, and each member fsyncs and compresses its completed files. */
public final class Maintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TIDY_EVERY_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long WARN_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long FORCE_EVERY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int CLUSTER_ID = 0;

    /** The first level at which no member can return to a release that does not read compressed segments. */
    private static final int COMPRESSION_LEVEL = 8;

    /** The log stays plain from the second-latest snapshot, so that restarts and new readers need no free disk space. */
    private static final int PLAIN_SNAPSHOTS = 2;

    private static final int TYPICAL_COMPRESSION_RATIO = 8;

    private final NodeState state;
    private final NodeCounters counters;
    private final DataDirectory data;
    private final int segmentLength;
    private final HashReporter reporter;
    private final Retention retention;
    private final DiskMonitor disk;
    private final DiskForecast forecast = new DiskForecast();
    private final SegmentExpander expander;
    private final boolean compresses;
    private final Snapshots snapshots;
    private final int retainedSnapshots;
    private final ReaderPositions readers;
    private final ChecksumRecorder checksums;
    private final Thread thread;
    private final Runnable stopMember;

    /** Lets old log go. The place for it may not answer for hours: meanwhile the member must know how full its disk is. */
    private final ExecutorService tidying = Executors.newSingleThreadExecutor(work -> daemon("retention", work));

    /** What was said in this minute: a step that fails does so at each turn. */
    private final Set<String> warnings = new HashSet<>();

    private long warningsNs = System.nanoTime();
    private final boolean forcesEverySecond;
    private long forcedNs = System.nanoTime();

    /** Listed again only when the log has a new segment, because an old archive has thousands of files. */
    private @Nullable Recording listedLog;

    private long listedEnd;
    private volatile long forcedAt;
    private boolean isCompressing;
    private volatile long tidiedNs = System.nanoTime();
    private volatile boolean isTidying;
    private volatile boolean running = true;

    /** @param data of a member that runs */
    public Maintenance(
            NodeConfig config,
            DataDirectory data,
            NodeState state,
            NodeCounters counters,
            HashReporter reporter,
            FreeSpace free,
            Retention retention,
            Runnable stopMember)
            throws IOException {
        this.stopMember = stopMember;
        this.reporter = reporter;
        this.retention = retention;
        disk = new DiskMonitor(free, config.upkeep());
        this.state = state;
        this.counters = counters;
        this.data = data;
        segmentLength = config.segmentLength();
        forcesEverySecond = config.durability() == NodeConfig.Durability.FORCED || config.syncIntervalNs() > 0;
        retainedSnapshots = config.upkeep().retainSnapshots();
        readers = new ReaderPositions(config.upkeep().readers(), config.upkeep().readerLagBytes());
        snapshots = new Snapshots(data.cluster(), config.upkeep());
        compresses = config.upkeep().compresses();
        expander = new SegmentExpander(data, counters.reader(), disk::bytesUntilHardlyAny, state.suspects());
        checksums = new ChecksumRecorder(data, config.members().count());
        thread = daemon("upkeep", this::run);
        thread.start();
    }

    private static Thread daemon(String name, Runnable work) {
        final Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** The last snapshot that this member has whole. */
    public Snapshots.Taken latestSnapshot() {
        return snapshots.latest();
    }

    public ReaderPositions readers() {
        return readers;
    }

    /** Position where the log begins that this member has on its own disk. */
    public long logBegin() {
        return retention.logBegin();
    }

    /** The position up to which the log is compressed. */
    public long compressedEnd() {
        return expander.compressedEnd();
    }

    /** The position up to which the log is committed and fsynced; 0 at first. */
    public long forcedPosition() {
        return forcedAt;
    }

    public DiskForecast forecast() {
        return forecast;
    }

    @FunctionalInterface
    private interface Step {
        void take() throws IOException;
    }

    private void run() {
        while (running) {
            attempt(this::lookForSnapshot);
            attempt(this::watchDisk);
            attempt(checksums::recordTerms);
            attempt(this::forceLog);
            attempt(this::tidy);
            attempt(this::askForSnapshot);
            LockSupport.parkNanos(PERIOD_NS);
        }
    }

    /** One that fails holds up no other: with a full disk nothing can be written down, and then old log must go. */
    private void attempt(Step step) {
        try {
            if (running) {
                step.take();
            }
        } catch (SyncFailedException e) {
            LOG.error(LogSync.FAILURE, e.getMessage());
            running = false;
            stopMember.run();
        } catch (IOException | RuntimeException e) {
            state.suspects().onError(e);
            warn(e.toString());
        }
    }

    private synchronized void warn(String text) {
        if (System.nanoTime() - warningsNs > WARN_AGAIN_NS) {
            warningsNs = System.nanoTime();
            warnings.clear();
        }
        if (running && warnings.add(text)) {
            LOG.warn("log maintenance: {}", text);
        }
    }

    private void watchDisk() {
        state.priceBudget(disk.priceBudget());
        reporter.disk(disk.look());
        final long plainBytes = isCompressing ? counters.commitPosition() - Math.max(compressedEnd(), logBegin()) : 0;
        final boolean wasWarned = forecast.fillsSoon();
        forecast.sample(
                System.nanoTime(), disk.bytesUntilLittle(), plainBytes - plainBytes / TYPICAL_COMPRESSION_RATIO);
        if (forecast.fillsSoon() && !wasWarned) {
            LOG.warn("{}", forecast.warning());
        }
    }

    private void lookForSnapshot() throws IOException {
        if (snapshots.look(counters.value(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID))) {
            try {
                forceSnapshot();
            } finally { // also with a full disk, where nothing can be written down
                tidyAtNextTurn();
            }
        }
    }

    private void tidy() {
        if (!isCompressing && compresses && state.level() >= COMPRESSION_LEVEL) {
            isCompressing = true;
            tidyAtNextTurn();
        }
        if (System.nanoTime() - tidiedNs > TIDY_EVERY_NS && !isTidying) {
            tidiedNs = System.nanoTime();
            isTidying = true;
            final Snapshots.Old old = snapshots.old(retainedSnapshots, readers.needed(counters.commitPosition()));
            final long plainFrom = isCompressing ? snapshots.floor(PLAIN_SNAPSHOTS) : 0;
            tidying.execute(() -> {
                attempt(() -> compress(plainFrom));
                attempt(() -> letGo(old));
            });
        }
    }

    private void compress(long limit) throws IOException {
        for (int i = 0; i < Retention.AT_ONCE; i++) {
            final Optional<Path> plain = LogCompression.compressNext(data, limit);
            if (plain.isEmpty()) {
                return;
            }
            expander.adopt(plain.get());
        }
        tidyAtNextTurn();
    }

    private void letGo(Snapshots.Old old) throws IOException {
        try {
            if (retention.tidy(old)) {
                tidyAtNextTurn();
            }
        } catch (SyncFailedException e) { // of a copy in cold storage: the original is kept
            warn(e.toString());
        } finally {
            isTidying = false;
        }
    }

    private void tidyAtNextTurn() {
        tidiedNs = System.nanoTime() - TIDY_EVERY_NS;
    }

    /** The log up to there first: a snapshot is of no use without. What says where it is comes last. */
    private void forceSnapshot() throws IOException {
        final Map<Long, Recording> recordings = Recording.all(data.archive());
        final Recording log = recordings.get(snapshots.logRecording());
        if (log != null) {
            data.forcedLog().force(log, counters.commitPosition());
            DurableFiles.force(log.segments().lastEntry().getValue());
        }
        for (final long id : snapshots.recordings().toArray()) {
            final Recording recording = recordings.get(id);
            if (recording != null) {
                for (Path segment : recording.segments().values()) {
                    DurableFiles.force(segment);
                }
            }
        }
        DurableFiles.force(data.archive().toPath().resolve("archive.catalog"));
        DurableFiles.force(data.cluster().toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
    }

    private void forceLog() throws IOException {
        final long position = counters.commitPosition();
        final boolean isDue = forcesEverySecond
                ? System.nanoTime() - forcedNs >= FORCE_EVERY_NS
                : position - forcedAt >= segmentLength;
        if (!isDue || position <= forcedAt) {
            return;
        }
        forcedNs = System.nanoTime();
        final Recording log = listedLog != null && position <= listedEnd
                ? listedLog
                : Recording.all(data.archive()).get(snapshots.logRecording());
        listedLog = null;
        if (log != null) {
            data.forcedLog().force(log, position);
            forcedAt = position;
            listedEnd = log.segments().lastKey()
                    + Files.size(log.segments().lastEntry().getValue());
            listedLog = log;
            checksums.onFsync(log, position);
        }
    }

    private void askForSnapshot() {
        final boolean leads = state.role() == Cluster.Role.LEADER && counters.takesPart();
        if (leads
                && state.diskOfCell() != DiskSpace.HARDLY_ANY
                && snapshots.isDue(ProcessClock.epochNs(), counters.commitPosition())) {
            final AtomicCounter toggle = ClusterControl.findControlToggle(counters.reader(), CLUSTER_ID);
            if (toggle != null && ClusterControl.ToggleState.SNAPSHOT.toggle(toggle)) {
                LOG.info("requesting a snapshot from all members");
            }
        }
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(2)));
        tidying.shutdownNow();
        CloseHelper.quietClose(() -> tidying.awaitTermination(2, TimeUnit.SECONDS));
        expander.close();
        snapshots.close();
    }
}
