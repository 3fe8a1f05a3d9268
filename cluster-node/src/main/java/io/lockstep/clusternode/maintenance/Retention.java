package io.lockstep.clusternode.maintenance;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits a member's disk usage: moves old log segments to cold storage or deletes them, and deletes obsolete snapshots. It keeps
 * the log after the member's last snapshot, and the log that others need ({@link RetentionFloor}).
 */
public final class Retention {
    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    /** So many files of the log go at once, which takes seconds. */
    static final int AT_ONCE = 8;

    private final NodeConfig config;
    private final DataDirectory data;
    private final Supplier<AeronArchive> archive;
    private final String owner;
    private final LongSupplier neededByOthers;

    private volatile long logBegin;

    /** @param archive connects to the member's own, where there is something to remove */
    public Retention(NodeConfig config, DataDirectory data, Supplier<AeronArchive> archive) {
        this(config, data, archive, "node-" + config.id(), new RetentionFloor(config));
    }

    private Retention(
            NodeConfig config,
            DataDirectory data,
            Supplier<AeronArchive> archive,
            String owner,
            LongSupplier neededByOthers) {
        this.config = config;
        this.data = data;
        this.archive = archive;
        this.owner = owner;
        this.neededByOthers = neededByOthers;
    }

    /** A backup sends its log to nobody. */
    public static Retention ofBackup(NodeConfig config, DataDirectory data, Supplier<AeronArchive> archive) {
        return new Retention(config, data, archive, "backup", () -> Long.MAX_VALUE);
    }

    /**
     * Looks what can go, and lets some of it go. Nothing does unless the settings ask for it.
     *
     * @return whether there is more: whoever calls has other things to do as well
     */
    public boolean tidy(Snapshots.Old ofSnapshots) throws IOException {
        final NavigableMap<Long, Recording> recordings = Recording.all(data.archive());
        final Recording log = recordings.get(ofSnapshots.logRecording());
        logBegin = log == null ? 0 : log.segments().firstKey();
        final boolean deletes = config.upkeep().deletes();
        if (!deletes && config.upkeep().coldDir().isEmpty()) {
            return config.upkeep().thinsSnapshots()
                    && new SnapshotThinning(data, archive, config.upkeep().compresses()).thin(ofSnapshots, recordings);
        }
        // Without the log's beginning, a replay must start at a snapshot, so those within the remaining log are kept.
        final List<Recording> old = ofSnapshots.recordings().entrySet().stream()
                .filter(snapshot -> !deletes || snapshot.getValue() < logBegin)
                .map(snapshot -> recordings.get(snapshot.getKey()))
                .filter(Objects::nonNull)
                .toList();
        final List<Map.Entry<Long, Path>> all = log == null ? List.of() : coldSegments(log, ofSnapshots.end());
        final List<Map.Entry<Long, Path>> cold = all.subList(0, Math.min(AT_ONCE, all.size()));
        if (deletes && (logBegin > 0 || !cold.isEmpty())) {
            markAsPartial();
        }
        if (old.isEmpty() && cold.isEmpty()) {
            return false;
        }
        if (log != null && !deletes && !cold.isEmpty()) {
            final ColdStorage copy =
                    new ColdStorage(config.dataDir(), Path.of(config.upkeep().coldDir()), owner);
            for (Map.Entry<Long, Path> segment : cold) {
                LogCompression.verify(data, log, segment.getKey());
                copy.add(segment.getValue());
            }
        }
        try (AeronArchive local = archive.get()) {
            for (Recording snapshot : old) {
                removeSnapshot(local, snapshot);
            }
            if (log != null && !cold.isEmpty()) {
                removeLog(local, log, log.segments().higherKey(cold.getLast().getKey()));
            }
        }
        return cold.size() < all.size();
    }

    private void markAsPartial() throws IOException {
        final Path mark = data.archive().toPath().resolve(SegmentNames.BEGIN);
        if (Files.notExists(mark)) {
            ForcedLog.write(mark, "0");
        }
    }

    /** The archive forgets first and deletes then: after a kill or a power cut there may be files that it does not know. */
    public static void removeSnapshot(AeronArchive local, Recording snapshot) throws IOException {
        try {
            local.purgeRecording(snapshot.id());
        } catch (ArchiveException e) {
            if (e.errorCode() != ArchiveException.UNKNOWN_RECORDING) {
                throw e;
            }
            delete(snapshot.segments().values());
        }
    }

    /** All files before a position, also those that the archive has forgotten already. */
    private void removeLog(AeronArchive local, Recording log, long begin) throws IOException {
        if (begin > local.getStartPosition(log.id())) {
            local.detachSegments(log.id(), begin);
        }
        logBegin = begin;
        delete(log.segments().headMap(begin).values());
        LOG.info(
                "the log now begins at position {}; older segments are {}",
                begin,
                config.upkeep().deletes() ? "deleted" : "in " + config.upkeep().coldDir());
    }

    private static void delete(Collection<Path> files) throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(SegmentNames.plain(file));
            Files.deleteIfExists(file);
        }
    }

    /** Of what is on the member's own disk, as it was when it tidied last; on any thread. */
    public long logBegin() {
        return logBegin;
    }

    /** Those that end before the floor, and before the last snapshot of any member, from the front. */
    private List<Map.Entry<Long, Path>> coldSegments(Recording log, long floor) throws IOException {
        final Instant until =
                Instant.now().minus(Duration.ofDays(config.upkeep().retainDays()));
        final List<Map.Entry<Long, Path>> cold = new ArrayList<>();
        long needed = floor;
        for (Map.Entry<Long, Path> segment : log.segments().entrySet()) {
            final Long end = log.segments().higherKey(segment.getKey());
            if (end == null
                    || end > needed
                    || Files.getLastModifiedTime(segment.getValue()).toInstant().isAfter(until)) {
                break;
            }
            if (cold.isEmpty()) {
                needed = Math.min(floor, neededByOthers.getAsLong());
            }
            if (end <= needed) {
                cold.add(segment);
            }
        }
        return cold;
    }
}
