package io.lockstep.clusternode;

import io.aeron.archive.client.AeronArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's disk from filling: old files of the log go to a cold copy, and snapshots that nobody will start from are removed.
 * What a member may still need stays: the log behind its last snapshot, and what others need ({@link NeededLog}).
 */
final class Retention {
    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    /** So many files of the log go at once, which takes seconds. */
    static final int AT_ONCE = 8;

    private final NodeConfig config;
    private final DataDirectory data;
    private final Supplier<AeronArchive> archive;
    private final String owner;
    private final LongSupplier neededByOthers;

    /** The last file that the archive was told to remove, which it does in its own time. */
    private @Nullable Path leaving;

    private volatile long logBegin;

    /** @param archive connects to the member's own, where there is something to remove */
    Retention(NodeConfig config, DataDirectory data, Supplier<AeronArchive> archive) {
        this(config, data, archive, "node-" + config.id(), new NeededLog(config));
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
    static Retention ofBackup(NodeConfig config, DataDirectory data, Supplier<AeronArchive> archive) {
        return new Retention(config, data, archive, "backup", () -> Long.MAX_VALUE);
    }

    /**
     * Looks what can go, and lets some of it go. Nothing does where no place is set for it.
     *
     * @return whether there is more: whoever calls has other things to do as well
     */
    boolean tidy(Snapshots.Old ofSnapshots) throws IOException {
        if (leaving != null && Files.exists(leaving)) {
            return true;
        }
        final NavigableMap<Long, Recording> recordings = Recording.all(data.archive());
        final Recording log = recordings.get(ofSnapshots.logRecording());
        logBegin = log == null ? 0 : log.segments().firstKey();
        if (config.upkeep().coldDir().isEmpty()) {
            return false;
        }
        final List<Long> old = ofSnapshots.recordings().stream()
                .filter(recordings::containsKey)
                .toList();
        final List<Map.Entry<Long, Path>> all = log == null ? List.of() : coldSegments(log, ofSnapshots.end());
        final List<Map.Entry<Long, Path>> cold = all.subList(0, Math.min(AT_ONCE, all.size()));
        if (old.isEmpty() && cold.isEmpty()) {
            return false;
        }
        if (!cold.isEmpty()) {
            final ColdCopy copy =
                    new ColdCopy(config.dataDir(), Path.of(config.upkeep().coldDir()), owner);
            for (Map.Entry<Long, Path> segment : cold) {
                copy.add(segment.getValue());
            }
        }
        try (AeronArchive local = archive.get()) {
            old.forEach(local::purgeRecording);
            if (log != null && !cold.isEmpty()) {
                final long begin = log.segments().higherKey(cold.getLast().getKey());
                local.purgeSegments(log.id(), begin);
                logBegin = begin;
                leaving = cold.getLast().getValue();
                LOG.info(
                        "the log begins at {} now: what was before is in {}",
                        begin,
                        config.upkeep().coldDir());
            }
        }
        return cold.size() < all.size();
    }

    /** Of what is on the member's own disk, as it was when it tidied last; on any thread. */
    long logBegin() {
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
