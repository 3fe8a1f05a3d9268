package io.lockstep.clusternode.aeron;

import io.aeron.cluster.RecordingLog;
import io.lockstep.codecs.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A checksum of the terms in Aeron's {@code recording.log}, which has none. A wrong term would let a member claim a newer or older log than it
 * has. The file names the last term that it covers, so it may lag. Its name sorts first, so that it is never ahead in a backup.
 */
public final class TermsChecksum {
    private static final int LENGTH = Long.BYTES + 2 * Integer.BYTES;

    private final File cluster;
    private final Path file;

    /** @param cluster the member's directory for Raft state */
    public TermsChecksum(File cluster) {
        this.cluster = cluster;
        file = cluster.toPath().resolve("checksum-of-terms");
    }

    /** Passes if the checksum itself is missing or damaged. */
    public void verify() throws IOException {
        verify(terms());
    }

    /** Verifies the terms that are covered, and then covers all. */
    public void extend() throws IOException {
        final List<RecordingLog.Entry> terms = terms();
        if (!terms.isEmpty() && verify(terms) != terms.getLast().leadershipTermId) {
            final long last = terms.getLast().leadershipTermId;
            Files.write(file, encode(last, checksum(terms, last)), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            DurableFiles.forceData(file);
        }
    }

    /** Must precede the removal of a term. */
    void discard() throws IOException {
        Files.deleteIfExists(file);
    }

    /** Returns the last term that is covered, or -1. */
    private long verify(List<RecordingLog.Entry> terms) throws IOException {
        final byte[] stored = Arrays.copyOf(Files.exists(file) ? Files.readAllBytes(file) : new byte[0], LENGTH);
        final long last = ByteBuffer.wrap(stored).getLong();
        final int expected = ByteBuffer.wrap(stored).getInt(Long.BYTES);
        if (!Arrays.equals(stored, encode(last, expected))) {
            return -1;
        }
        if (checksum(terms, last) != expected) {
            throw new DamagedDataException(new File(cluster, RecordingLog.RECORDING_LOG_FILE_NAME)
                    + " is damaged: its terms up to " + last + " do not match " + file);
        }
        return last;
    }

    private List<RecordingLog.Entry> terms() {
        try (RecordingLog raft = new RecordingLog(cluster, false)) {
            return raft.entries().stream()
                    .filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM)
                    .toList();
        }
    }

    /** A term's end is final only when the next term has begun. */
    private static int checksum(List<RecordingLog.Entry> terms, long last) {
        final CRC32C crc = new CRC32C();
        for (final RecordingLog.Entry term : terms) {
            if (term.leadershipTermId <= last) {
                crc.update(ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(term.leadershipTermId)
                        .putLong(term.termBaseLogPosition)
                        .putLong(term.leadershipTermId < last ? term.logPosition : 0)
                        .array());
            }
        }
        return (int) crc.getValue();
    }

    private static byte[] encode(long last, int checksum) {
        final ByteBuffer bytes = ByteBuffer.allocate(LENGTH).putLong(last).putInt(checksum);
        final CRC32C crc = new CRC32C();
        crc.update(bytes.array());
        return bytes.putInt((int) crc.getValue()).array();
    }
}
