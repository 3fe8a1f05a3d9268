package io.lockstep.clusternode.aeron;

import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.segment.FrameChecksum;
import io.lockstep.codecs.segment.SegmentFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What follows a recording's last intact frame. A power failure can leave parts of the writes that were not fsynced, and the archive
 * would count them as recorded: it checks only a last frame that crosses a page boundary. So they are cut off before it starts.
 *
 * @param base the position of the segment in which the intact frames end
 * @param offset where they end in it
 */
public record TornTail(Recording recording, long base, int offset) {
    /** An archive that forces does so whenever it has written, and writes no more than this at once. */
    static final int MAX_UNFORCED = 1 << 20;

    /** The suffix of a file with bytes that were cut off. */
    public static final String KEPT = ".cut-off";

    private static final Logger LOG = LoggerFactory.getLogger(TornTail.class);
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int SECTOR = 512;

    /** Reads from the segment that contains a position. */
    public static TornTail find(Recording recording, long from) throws IOException {
        final NavigableMap<Long, Path> segments = recording.segments();
        long base = Objects.requireNonNullElse(segments.floorKey(from), segments.firstKey());
        while (true) {
            final int end =
                    FrameScan.of(Objects.requireNonNull(segments.get(base))).end();
            if (end == 0 || !segments.containsKey(base + end)) {
                return new TornTail(recording, base, end);
            }
            base += end;
        }
    }

    /** Of a recording, behind the last of those frames, from its first file on, that are as they were written. */
    public static long wholeEnd(Recording recording) throws IOException {
        return find(recording, 0).position();
    }

    /** The offset after a segment's last byte that is not zero. */
    public static int writtenEnd(Path segment) throws IOException {
        try (SegmentFile file = SegmentFile.open(segment)) {
            return file.blockAt(Math.max(0, file.length() - 1)).writtenEnd();
        }
    }

    public long position() {
        return base + offset;
    }

    Path file() {
        return Objects.requireNonNull(recording.segments().get(base));
    }

    boolean isEmpty() throws IOException {
        return base == recording.segments().lastKey() && writtenEnd(file()) <= offset;
    }

    /**
     * @param forced the position up to which the recording is known to be fsynced
     * @param isForcing whether its archive fsynced every write
     */
    void requireUnsynced(long forced, boolean isForcing) throws IOException {
        final Map.Entry<Long, Path> last = recording.segments().lastEntry();
        final long sure =
                isForcing ? Math.max(forced, last.getKey() + writtenEnd(last.getValue()) - MAX_UNFORCED) : forced;
        if (position() < sure) {
            throw new DamagedDataException(file() + " is damaged at " + offset + ", and everything up to position "
                    + sure + " was fsynced, so a power failure is not the cause");
        }
    }

    /** An interrupted write leaves zeros, up to the end of a sector or of the file. Other bytes were changed after they were written. */
    public boolean isInterruptedWrite() throws IOException {
        try (SegmentFile file = SegmentFile.open(file())) {
            final SegmentFile.Block block = file.blockAt(offset);
            final int written = block.writtenEnd();
            if (written < offset + HEADER) {
                return true;
            }
            final UnsafeBuffer bytes = block.bytes();
            int next = offset + HEADER;
            while (next < written && !isFrame(bytes, next)) {
                next += HEADER;
            }
            for (int from = offset, to; from < next; from = to) {
                to = Math.min(bytes.capacity(), BitUtil.align(from + 1, SECTOR));
                if (new SegmentFile.Block(0, new UnsafeBuffer(bytes, from, to - from)).writtenEnd() == 0) {
                    return true;
                }
            }
            return next >= written && written - offset < bytes.getInt(offset, ByteOrder.LITTLE_ENDIAN);
        }
    }

    private static boolean isFrame(UnsafeBuffer bytes, int at) {
        final int room = (bytes.capacity() - at) & -HEADER;
        final int length = room == 0 ? 0 : bytes.getInt(at, ByteOrder.LITTLE_ENDIAN);
        return length > HEADER
                && length <= Math.min(room, Short.MAX_VALUE)
                && new FrameChecksum().matches(bytes, at, BitUtil.align(length, HEADER));
    }

    /** Moves the tail to files whose names have the offset of their first byte. */
    public void cut() throws IOException {
        final Path path = file();
        final Long previous = recording.segments().lowerKey(base);
        final long length = Math.max(Files.size(path), previous == null ? 0 : base - previous);
        keepBytes(path);
        for (final Path later :
                recording.segments().tailMap(base, false).descendingMap().values()) {
            DurableFiles.move(later, unusedName(later, 0));
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(offset);
            file.setLength(length);
            file.getFD().sync();
        }
        LOG.warn(
                "{} has an incomplete frame at {}, and is truncated there. The rest is kept in files *{}: delete them when all members agree",
                path,
                offset,
                KEPT);
    }

    private void keepBytes(Path path) throws IOException {
        final int written = writtenEnd(path);
        if (written <= offset) {
            return;
        }
        final Path kept = unusedName(path, offset);
        try (FileChannel from = FileChannel.open(path);
                FileChannel to = FileChannel.open(kept, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (long at = offset; at < written; ) {
                at += from.transferTo(at, written - at, to);
            }
        } catch (IOException e) {
            Files.deleteIfExists(kept);
            throw new IOException("cannot keep the incomplete end of " + path + ": " + e.getMessage(), e);
        }
        DurableFiles.forceCreated(kept);
    }

    private static Path unusedName(Path file, int offset) {
        Path name = Path.of(file + "." + offset + KEPT);
        for (int i = 2; Files.exists(name); i++) {
            name = Path.of(file + "." + offset + "-" + i + KEPT);
        }
        return name;
    }
}
