package io.lockstep.clusternode.aeron;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The stop positions in the catalog of a stopped archive. The catalog is fsynced before the data that it describes, so after a power
 * failure a recording can end before its stop position.
 */
final class CatalogFile {
    private record Entry(long stopPosition, int stopPositionOffset) {}

    private final Path file;
    private final Map<Long, Entry> entries = new HashMap<>();

    CatalogFile(File archive) throws IOException {
        file = archive.toPath().resolve("archive.catalog");
        if (Files.exists(file) && Files.size(file) > CatalogHeaderDecoder.BLOCK_LENGTH) {
            read(new UnsafeBuffer(Files.readAllBytes(file)));
        }
    }

    private void read(UnsafeBuffer catalog) {
        final int alignment = catalog.getInt(CatalogHeaderDecoder.alignmentEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        final RecordingDescriptorDecoder descriptor = new RecordingDescriptorDecoder();
        int body = CatalogHeaderDecoder.BLOCK_LENGTH + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
        while (BitUtil.isPowerOfTwo(alignment)
                && body + RecordingDescriptorDecoder.BLOCK_LENGTH <= catalog.capacity()) {
            final int length =
                    catalog.getInt(body - RecordingDescriptorHeaderDecoder.BLOCK_LENGTH, ByteOrder.LITTLE_ENDIAN);
            if (length <= 0 || length > catalog.capacity() - body) {
                return;
            }
            descriptor.wrap(
                    catalog, body, RecordingDescriptorDecoder.BLOCK_LENGTH, RecordingDescriptorDecoder.SCHEMA_VERSION);
            entries.put(
                    descriptor.recordingId(),
                    new Entry(
                            descriptor.stopPosition(), body + RecordingDescriptorDecoder.stopPositionEncodingOffset()));
            body += BitUtil.align(length + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH, alignment);
        }
    }

    /** Negative for a recording that is unknown, or was still active. */
    long stopPosition(long recordingId) {
        final Entry entry = entries.get(recordingId);
        return entry == null ? AeronArchive.NULL_POSITION : entry.stopPosition;
    }

    /** If the stop position is outside a range, makes the archive compute it from the segments when it starts. */
    void limitStopPosition(long recordingId, long least, long end) throws IOException {
        final Entry entry = entries.get(recordingId);
        if (entry != null
                && entry.stopPosition != AeronArchive.NULL_POSITION
                && (entry.stopPosition < least || entry.stopPosition > end)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.write(
                        ByteBuffer.allocate(Long.BYTES).putLong(0, AeronArchive.NULL_POSITION),
                        entry.stopPositionOffset);
                channel.force(false);
            }
        }
    }
}
