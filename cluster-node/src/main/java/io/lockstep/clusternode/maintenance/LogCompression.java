package io.lockstep.clusternode.maintenance;

import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.repair.CatalogEntry;
import io.lockstep.clusternode.repair.HeaderHashes;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Compresses closed log segments, oldest first. The archive's catalog does not change, and {@link SegmentExpander} serves its replays.
 * After a crash at any step, each segment has a complete file: the compressed one if it exists, and otherwise the plain one.
 */
public final class LogCompression {
    private LogCompression() {}

    /** Deletes unfinished files, and plain copies of compressed segments. To be called before the archive starts. */
    public static void removeLeftovers(DataDirectory data) throws IOException {
        for (final File file : Objects.requireNonNullElse(data.archive().listFiles(), new File[0])) {
            if (file.getName().endsWith(CompressedSegment.UNFINISHED)) {
                Files.delete(file.toPath());
            } else if (SegmentNames.isCompressed(file.toPath())) {
                Files.deleteIfExists(SegmentNames.plain(file.toPath()));
            }
        }
    }

    /** Compresses the first plain segment, if it ends at or before the limit. Returns its plain file, which the caller deletes. */
    public static Optional<Path> compressNext(DataDirectory data, long limit) throws IOException {
        final Recording log = data.log();
        if (log == null) {
            return Optional.empty();
        }
        final Long end = log.segments()
                .higherKey(Math.max(log.compressedEnd(), log.segments().firstKey()));
        if (end == null || end > Math.min(limit, log.lastBut(1))) {
            return Optional.empty();
        }
        final long base = log.segments().lowerKey(end);
        verify(data, log, base);
        try {
            CompressedSegment.compress(log.firstPlainSegment());
        } catch (LinkageError e) {
            throw unavailable(e);
        }
        return Optional.of(log.firstPlainSegment());
    }

    /**
     * Verifies a closed segment of the log, which must reach to the next one. A gap before the recording's start is not damage: a power
     * failure can bring back some of the files that retention has deleted.
     */
    static void verify(DataDirectory data, Recording log, long base) throws IOException {
        final long next = log.segments().higherKey(base);
        final int length = CatalogEntry.find(data, log.id())
                .filter(recording -> next <= recording.start())
                .map(CatalogEntry::segmentLength)
                .orElseGet(() -> Math.toIntExact(next - base));
        new HeaderHashes(data.archive(), base / length)
                .verify(log.segments().floorEntry(base).getValue(), length, FrameScan.FULL_SPEED);
    }

    static IOException unavailable(LinkageError error) {
        return new IOException(
                "cannot load zstd: the directory " + System.getProperty("java.io.tmpdir")
                        + " (java.io.tmpdir) must be writable, and must not be mounted with noexec: " + error,
                error);
    }
}
