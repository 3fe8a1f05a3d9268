package io.lockstep.clusternode.maintenance;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.SegmentFile;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedCollection;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Thins the snapshots of a log that is kept whole. Readers of a running cell can load only plain snapshots, so one a week stays plain. The
 * archive tools also read the compressed ones.
 */
public final class SnapshotThinning {
    /** The retention decision for a snapshot. */
    public enum Fate {
        KEEP,
        COMPRESS,
        DELETE
    }

    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long RECENT_NS = 2 * DAY_NS;
    private static final long WEEK_NS = 7 * DAY_NS;
    /** A busy cell keeps one snapshot in so much log, so that a query never replays much more. */
    private static final long MAX_SPACING = 4L << 30;

    private static final int AT_ONCE = 64;

    private final DataDirectory data;
    private final Supplier<AeronArchive> archive;
    private final boolean compresses;

    SnapshotThinning(DataDirectory data, Supplier<AeronArchive> archive, boolean compresses) {
        this.data = data;
        this.archive = archive;
        this.compresses = compresses;
    }

    /**
     * The fate of each snapshot, by log position. Only the log's time counts, so a wrong clock deletes nothing.
     *
     * @param all oldest first, including those that were removed
     */
    public static Map<Long, Fate> plan(SequencedCollection<Snapshots.Taken> all) {
        final Map<Long, Fate> fates = new HashMap<>();
        Snapshots.Taken before = new Snapshots.Taken(0, -WEEK_NS);
        for (final Snapshots.Taken each : all) {
            final boolean isKept = all.getLast().timeNs() - each.timeNs() < RECENT_NS
                    || each.timeNs() / WEEK_NS != before.timeNs() / WEEK_NS;
            final boolean isFirst = each.timeNs() / DAY_NS != before.timeNs() / DAY_NS
                    || each.position() / MAX_SPACING != before.position() / MAX_SPACING;
            fates.putIfAbsent(each.position(), isKept ? Fate.KEEP : isFirst ? Fate.COMPRESS : Fate.DELETE);
            before = each;
        }
        return fates;
    }

    /** @return whether more are due */
    boolean thin(Snapshots.Old old, NavigableMap<Long, Recording> recordings) throws IOException {
        final Map<Long, Fate> fates = plan(old.engineParts().sequencedValues());
        fates.values().removeIf(fate -> fate == Fate.KEEP || (fate == Fate.COMPRESS && !compresses));
        final List<Recording> due = recordings.values().stream()
                .filter(each -> fates.containsKey(old.recordings().get(each.id())))
                .toList();
        if (due.isEmpty()) {
            return false;
        }
        try (AeronArchive local = archive.get()) {
            for (final Recording snapshot : due.subList(0, Math.min(AT_ONCE, due.size()))) {
                final Snapshots.Taken taken = old.engineParts().get(snapshot.id());
                if (taken != null
                        && fates.get(taken.position()) == Fate.COMPRESS
                        && local.listRecording(snapshot.id(), (_, _, _, _, _, _, _, _, _, _, _, _, _, _, _, _) -> {})
                                > 0) {
                    compress(snapshot, taken.position(), local.getStopPosition(snapshot.id()));
                }
                Retention.removeSnapshot(local, snapshot);
            }
        }
        return due.size() > AT_ONCE;
    }

    /** After a crash it is repeated, because the archive still has the snapshot. */
    private void compress(Recording snapshot, long logPosition, long end) throws IOException {
        final Path directory = Files.createDirectories(data.path().resolve(SegmentNames.OLD_SNAPSHOTS));
        DurableFiles.force(data.path());
        for (final Map.Entry<Long, Path> segment : snapshot.segments().entrySet()) {
            FrameScan.of(segment.getValue())
                    .require(segment.getValue(), Math.min(Files.size(segment.getValue()), end - segment.getKey()));
            // Readers require the segments of a recording to have one length, which is a power of two.
            final long length = Math.min(Files.size(segment.getValue()), 2 * Long.highestOneBit(end));
            final Path plain = Recording.segment(directory.toFile(), logPosition, segment.getKey());
            try {
                CompressedSegment.compress(Files.write(plain, SegmentFile.read(segment.getValue(), 0, (int) length)));
            } catch (LinkageError e) {
                throw LogCompression.unavailable(e);
            } finally {
                Files.deleteIfExists(plain);
            }
        }
    }
}
