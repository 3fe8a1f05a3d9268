package io.lockstep.clusternode.repair;

import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.codecs.segment.DamagedSegmentException;
import io.lockstep.codecs.segment.SegmentFile;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * A segment that a member must have.
 *
 * @param content names its recording on all members, whose recording ids differ
 * @param base the position of its first byte
 * @param end the offset up to which it must be intact
 */
record Segment(File archive, CatalogEntry recording, String content, long base, int end) {
    static final String LOG = "log";

    /** The plain file, unless a compressed one exists. */
    Path file() {
        final Path plain = Recording.segment(archive, recording.id(), base);
        return Files.exists(SegmentNames.compressed(plain)) ? SegmentNames.compressed(plain) : plain;
    }

    /** The name of the plain file. */
    String name() {
        return recording.id() + "-" + base + ".rec";
    }

    boolean isOfLog() {
        return content.equals(LOG);
    }

    boolean isFull() {
        return end == recording.segmentLength();
    }

    /** Reads the segment. The result names the file and its damage; it is empty if the segment is intact. */
    Optional<String> findDamage(IntConsumer pace) {
        final Path file = file();
        try {
            verify(file, pace);
            return Optional.empty();
        } catch (DamagedDataException | DamagedSegmentException e) {
            return Optional.of(String.valueOf(e.getMessage()).replaceFirst("\\. See ops/.*", ""));
        } catch (IOException e) {
            return Optional.of(file + (Files.exists(file) ? " cannot be read: " + e.getMessage() : " is missing"));
        }
    }

    /** @param file this segment's, or a copy */
    void verify(Path file, IntConsumer pace) throws IOException {
        if (isOfLog()) {
            headerHashes().verify(file, end, pace);
        } else {
            FrameScan.of(file, end, pace).require(file, end);
        }
    }

    HeaderHashes headerHashes() {
        return new HeaderHashes(archive, base / recording.segmentLength());
    }

    /** Reads a range without mapping a plain file. */
    byte[] read(int offset, int length) throws IOException {
        final Path file = file();
        if (SegmentNames.isCompressed(file)) {
            return SegmentFile.read(file, offset, length);
        }
        try (RandomAccessFile plain = new RandomAccessFile(file.toFile(), "r")) {
            final byte[] bytes = new byte[length];
            plain.seek(offset);
            plain.readFully(bytes);
            return bytes;
        }
    }
}
