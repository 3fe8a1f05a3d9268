package io.lockstep.clusternode.maintenance;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.config.MaintenanceConfig;
import io.lockstep.process.ProcessClock;
import java.io.File;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * This member's complete snapshots, as its consensus module recorded them, and the time of the next one. All members snapshot
 * at the same position, so every leader has the last one.
 */
public final class Snapshots implements AutoCloseable {
    /** Where the log has grown for so long, a snapshot that was asked for has failed, and is asked for again. */
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** One of them; position 0 is the log's beginning, which needs none. */
    public record Taken(long position, long timeNs) {}

    /**
     * What nobody will start from any more.
     *
     * @param end position in the log behind it
     * @param recordings the log positions of snapshots, by recording id
     * @param logRecording as {@link #logRecording} says
     * @param engineParts the snapshots of the engine by recording id, oldest first, including those that were removed
     */
    record Old(long end, Map<Long, Long> recordings, long logRecording, SequencedMap<Long, Taken> engineParts) {}

    private final RecordingLog log;
    private final MaintenanceConfig config;
    private long count = -1;
    private long askedNs = Long.MIN_VALUE / 2;
    private volatile Taken latest = new Taken(0, 0);

    /** @param cluster the directory of a consensus module that runs */
    public Snapshots(File cluster, MaintenanceConfig config) {
        log = new RecordingLog(cluster, false);
        this.config = config;
    }

    /**
     * Looks whether there is another one.
     *
     * @param newCount the consensus module's counter, which rises when everything of a snapshot is written
     * @return whether there may be
     */
    boolean look(long newCount) {
        if (newCount == count && latest.timeNs() > 0) {
            return false;
        }
        count = newCount;
        log.reload();
        final RecordingLog.Entry snapshot = log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        if (snapshot != null) {
            latest = new Taken(snapshot.logPosition, snapshot.timestamp);
        } else if (!log.entries().isEmpty()) {
            final long begunNs = log.entries().getFirst().timestamp; // a copy over the network has no time there
            latest = new Taken(0, begunNs > 0 ? begunNs : ProcessClock.epochNs());
        }
        return true;
    }

    /** The response of {@code /snapshots}: log position and recording id of each complete snapshot of the engine, one on a line. */
    public static String list(File cluster) {
        try (RecordingLog log = new RecordingLog(cluster, false)) {
            return log.entries().stream()
                    .filter(Snapshots::isOfEngine)
                    .map(entry -> entry.logPosition + " " + entry.recordingId + "\n")
                    .collect(Collectors.joining());
        }
    }

    /** Which recordings hold the last one. */
    LongStream recordings() {
        return Stream.of(ConsensusModule.Configuration.SERVICE_ID, 0)
                .map(log::getLatestSnapshot)
                .filter(Objects::nonNull)
                .mapToLong(snapshot -> snapshot.recordingId);
    }

    /** All before the last so many. */
    public Old old(int retained) {
        return old(retained, Long.MAX_VALUE);
    }

    /** The same, but keeps the last snapshot at or before a reader's position. */
    Old old(int retained, long readerPosition) {
        final long readerFloor = log.entries().stream()
                .filter(Snapshots::isWhole)
                .mapToLong(entry -> entry.logPosition)
                .filter(position -> position <= readerPosition)
                .max()
                .orElse(0);
        final long floor = Math.min(floor(retained), readerFloor);
        final SequencedMap<Long, Taken> engineParts = new LinkedHashMap<>();
        log.entries().stream()
                .filter(Snapshots::isOfEngine)
                .sorted(Comparator.comparingLong(entry -> entry.logPosition))
                .forEach(entry -> engineParts.put(entry.recordingId, new Taken(entry.logPosition, entry.timestamp)));
        return new Old(floor, recordingsBefore(floor), logRecording(), engineParts);
    }

    /** Where the last but so many was taken; 0 where there are fewer. */
    long floor(int retained) {
        return log.entries().stream()
                .filter(Snapshots::isWhole)
                .mapToLong(entry -> entry.logPosition)
                .boxed()
                .sorted(Comparator.reverseOrder())
                .skip(retained - 1L)
                .findFirst()
                .orElse(0L);
    }

    /** Those of snapshots that were taken before a position. */
    private Map<Long, Long> recordingsBefore(long position) {
        return log.entries().stream()
                .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.logPosition < position)
                .collect(Collectors.toMap(entry -> entry.recordingId, entry -> entry.logPosition, Math::max));
    }

    private static boolean isOfEngine(RecordingLog.Entry entry) {
        return entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == 0;
    }

    /** The consensus module writes its own part last. */
    private static boolean isWhole(RecordingLog.Entry entry) {
        return entry.isValid
                && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                && entry.serviceId == ConsensusModule.Configuration.SERVICE_ID;
    }

    /** The recording that holds the log; -1 where there is none. */
    long logRecording() {
        return log.findLastTermRecordingId();
    }

    /** The last one; on any thread. */
    Taken latest() {
        return latest;
    }

    /** Whether the leader is to ask for one now. It is taken for asked for then. */
    boolean isDue(long nowNs, long position) {
        final Taken last = latest;
        final boolean isOld = config.snapshotEveryNs() > 0
                && last.timeNs() > 0
                && nowNs - last.timeNs() >= config.snapshotEveryNs()
                && position > last.position();
        final boolean isFar = config.snapshotLogBytes() > 0 && position - last.position() >= config.snapshotLogBytes();
        if (!(isOld || isFar) || nowNs - askedNs < Math.min(RETRY_NS, askAgainNs())) {
            return false;
        }
        askedNs = nowNs;
        return true;
    }

    private long askAgainNs() {
        return config.snapshotEveryNs() > 0 ? config.snapshotEveryNs() : RETRY_NS;
    }

    @Override
    public void close() {
        log.close();
    }
}
