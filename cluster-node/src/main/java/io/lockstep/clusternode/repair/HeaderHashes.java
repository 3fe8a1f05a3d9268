package io.lockstep.clusternode.repair;

import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;

/**
 * A log segment's slot in {@code archive/header-hashes}. No checksum of Aeron covers the lowest bits of a frame's length, and the engine
 * rejects an input that is a byte short. So a hash of the headers is stored with each fsync, and a verification compares it. A slot
 * applies only while the payloads are the same, so a truncated log, or a lost or damaged slot, needs no care.
 */
public final class HeaderHashes {
    public static final int SLOT_LENGTH = 4 * Integer.BYTES;

    private final File file;
    private final long offset;

    private record Slot(int end, int payloadHash, int headerHash) {
        byte[] encode() {
            final ByteBuffer bytes = ByteBuffer.allocate(SLOT_LENGTH)
                    .putInt(end)
                    .putInt(payloadHash)
                    .putInt(headerHash);
            final CRC32C crc = new CRC32C();
            crc.update(bytes.array());
            return bytes.putInt((int) crc.getValue()).array();
        }
    }

    /** @param index the segment's position divided by its length */
    public HeaderHashes(File archive, long index) {
        file = new File(archive, "header-hashes");
        offset = index * SLOT_LENGTH;
    }

    /** Verifies a segment up to an offset. A compressed one is decompressed only if its frames were never verified. */
    public void verify(Path segment, int end, IntConsumer pace) throws IOException {
        final Slot known = read();
        if (known.end == end && SegmentNames.isCompressed(segment)) {
            CompressedSegment.verifyChecksums(segment, pace);
            return;
        }
        final FrameScan scan = FrameScan.of(segment, end, pace);
        scan.require(segment, end);
        final FrameScan same = known.end == end ? scan : FrameScan.of(segment, known.end, pace);
        final boolean applies = same.end() == known.end && same.payloadHash() == known.payloadHash;
        if (applies && same.headerHash() != known.headerHash) {
            throw new DamagedDataException(segment + " is damaged in the header of a frame");
        }
        if (!applies || end > known.end) {
            write(scan);
        }
    }

    /** Stores the hash of a scan that reaches further than the slot. */
    void extend(FrameScan scan) throws IOException {
        if (!covers(scan.end())) {
            write(scan);
            DurableFiles.forceData(file.toPath());
        }
    }

    boolean covers(int end) {
        return read().end >= end;
    }

    private Slot read() {
        final Slot none = new Slot(0, 0, 0);
        try (RandomAccessFile slots = new RandomAccessFile(file, "r")) {
            final byte[] bytes = new byte[SLOT_LENGTH];
            slots.seek(offset);
            slots.readFully(bytes);
            final ByteBuffer fields = ByteBuffer.wrap(bytes);
            final Slot slot = new Slot(fields.getInt(), fields.getInt(), fields.getInt());
            return Arrays.equals(slot.encode(), bytes) ? slot : none;
        } catch (IOException _) {
            return none;
        }
    }

    private void write(FrameScan scan) {
        try (RandomAccessFile slots = new RandomAccessFile(file, "rw")) {
            slots.seek(offset);
            slots.write(new Slot(scan.end(), scan.payloadHash(), scan.headerHash()).encode());
        } catch (IOException _) {
            // a full disk must not prevent compression; the next verification writes the slot
        }
    }
}
