package io.lockstep.codecs.segment;

import com.github.luben.zstd.ZstdException;
import io.lockstep.codecs.DurableFiles;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment in independently compressed blocks. The file holds the blocks, an index and a trailer, in big-endian integers. An index
 * entry has a block's end in the segment, its end in the file, and the CRC-32C of its stored bytes. The trailer has the number of
 * blocks, the CRC-32C of the index, and the format's magic number.
 */
public final class CompressedSegment implements SegmentFile {
    /** The suffix of a file until it is complete. */
    public static final String UNFINISHED = ".partial";

    private static final int MAGIC = 0x4C535A31; // LSZ1
    private static final int BLOCK_LENGTH = 1 << 20;

    /** A block ends with a whole frame, and the padding frame of a term is at most as long as Aeron's longest message. */
    private static final int MAX_BLOCK_LENGTH = BLOCK_LENGTH + (17 << 20);

    private static final int ENTRY_LENGTH = 3 * Integer.BYTES;
    private static final int TRAILER_LENGTH = 3 * Integer.BYTES;

    private record Entry(int start, int end, int fileStart, int fileEnd, int checksum) {}

    private final Path file;
    private final FileChannel channel;
    private final NavigableMap<Integer, Entry> index = new TreeMap<>();
    private final Columns columns = new Columns();
    private byte[] decoded = new byte[0];

    CompressedSegment(Path file) throws IOException {
        this.file = file;
        channel = FileChannel.open(file);
        try {
            readIndex();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Writes the compressed file beside a plain one, with the same modification time. It gets its name only after it was read back,
     * compared and fsynced. The plain file stays.
     */
    public static Path compress(Path plain) throws IOException {
        final Path target = SegmentNames.compressed(plain);
        final Path next = target.resolveSibling(target.getFileName() + UNFINISHED);
        try (PlainSegment source = new PlainSegment(plain)) {
            write(source.blockAt(0).bytes(), next);
            verify(source.blockAt(0).bytes(), next);
            Files.setLastModifiedTime(next, Files.getLastModifiedTime(plain));
            DurableFiles.move(next, target);
            return target;
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** Writes the plain file beside a compressed one. It appears at once, but is not fsynced. */
    public static Path expand(Path compressed) throws IOException {
        final Path target = SegmentNames.plain(compressed);
        final Path next = target.resolveSibling(target.getFileName() + UNFINISHED);
        try {
            try (CompressedSegment source = new CompressedSegment(compressed);
                    OutputStream out = Files.newOutputStream(next)) {
                for (final int offset : source.index.keySet()) {
                    final UnsafeBuffer block = source.blockAt(offset).bytes();
                    out.write(block.byteArray(), 0, block.capacity());
                }
            }
            return Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private static void write(UnsafeBuffer segment, Path file) throws IOException {
        final ByteBuffer entries = ByteBuffer.allocate((segment.capacity() / BLOCK_LENGTH + 1) * ENTRY_LENGTH);
        final ExpandableArrayBuffer block = new ExpandableArrayBuffer();
        final Columns columns = new Columns();
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
            for (int start = 0, end; start < segment.capacity(); start = end) {
                end = blockEnd(segment, start);
                block.putBytes(0, segment, start, end - start);
                final byte[] stored = FrameTransform.encode(block.byteArray(), end - start, columns);
                out.write(stored);
                entries.putInt(end).putInt(out.size()).putInt(checksum(ByteBuffer.wrap(stored)));
            }
            out.write(entries.array(), 0, entries.position());
            out.writeInt(entries.position() / ENTRY_LENGTH);
            out.writeInt(checksum(entries.flip()));
            out.writeInt(MAGIC);
        }
    }

    private static int blockEnd(UnsafeBuffer segment, int start) {
        final int minimum = Math.min(segment.capacity(), start + BLOCK_LENGTH);
        int end = start;
        while (end < minimum) {
            final int length = FrameTransform.alignedLength(segment, end);
            end = length == 0 ? minimum : end + length;
        }
        return end;
    }

    private static void verify(UnsafeBuffer segment, Path file) throws IOException {
        try (CompressedSegment written = new CompressedSegment(file)) {
            for (final Entry entry : written.index.values()) {
                if (!written.blockAt(entry.start)
                        .bytes()
                        .equals(new UnsafeBuffer(segment, entry.start, entry.end - entry.start))) {
                    throw new DamagedSegmentException(file, "it differs from the plain segment, which is kept");
                }
            }
        }
    }

    private void readIndex() throws IOException {
        final ByteBuffer trailer = readStored(channel.size() - TRAILER_LENGTH, TRAILER_LENGTH);
        final long indexLength = (long) trailer.getInt() * ENTRY_LENGTH;
        final int expected = trailer.getInt();
        if (trailer.getInt() != MAGIC) {
            throw new DamagedSegmentException(file, "it is truncated, or a later release wrote it");
        }
        final ByteBuffer entries = readStored(channel.size() - TRAILER_LENGTH - indexLength, indexLength);
        if (checksum(entries) != expected) {
            throw new DamagedSegmentException(file, "the checksum of its index does not match");
        }
        for (Entry entry = new Entry(0, 0, 0, 0, 0); entries.hasRemaining(); ) {
            entry = new Entry(entry.end, entries.getInt(), entry.fileEnd, entries.getInt(), entries.getInt());
            if (entry.end <= entry.start || entry.end - entry.start > MAX_BLOCK_LENGTH) {
                throw new DamagedSegmentException(
                        file, "its index has a block from offset " + entry.start + " to " + entry.end);
            }
            index.put(entry.start, entry);
        }
    }

    private ByteBuffer readStored(long offset, long length) throws IOException {
        if (offset < 0 || length <= 0 || offset + length > channel.size()) {
            throw new DamagedSegmentException(file, "it is truncated");
        }
        final byte[] bytes = new byte[(int) length];
        new DataInputStream(Channels.newInputStream(channel.position(offset))).readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static int checksum(ByteBuffer bytes) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    @Override
    public int length() {
        return index.lastEntry().getValue().end;
    }

    /** Verifies the stored bytes without decompressing them, and passes the length of each read to {@code pace}. */
    public static void verifyChecksums(Path file, IntConsumer pace) throws IOException {
        try (CompressedSegment segment = new CompressedSegment(file)) {
            for (final Entry entry : segment.index.values()) {
                pace.accept(segment.readVerified(entry).remaining());
            }
        }
    }

    private ByteBuffer readVerified(Entry entry) throws IOException {
        final ByteBuffer stored = readStored(entry.fileStart, (long) entry.fileEnd - entry.fileStart);
        if (checksum(stored) != entry.checksum) {
            throw new DamagedSegmentException(
                    file, "the checksum of the block at offset " + entry.start + " does not match");
        }
        return stored;
    }

    @Override
    public Block blockAt(int offset) throws IOException {
        final Entry entry = Objects.requireNonNull(index.floorEntry(offset)).getValue();
        final ByteBuffer stored = readVerified(entry);
        final int length = entry.end - entry.start;
        if (decoded.length < length) {
            decoded = new byte[length + length / 16];
        }
        try {
            FrameTransform.decode(stored, decoded, length, columns);
        } catch (IndexOutOfBoundsException | BufferUnderflowException | ZstdException e) {
            throw new DamagedSegmentException(file, "the block at offset " + entry.start + " cannot be decoded: " + e);
        }
        return new Block(entry.start, new UnsafeBuffer(decoded, 0, length));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
