package io.lockstep.clusternode.aeron;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.codecs.segment.FrameChecksum;
import io.lockstep.codecs.segment.SegmentFile;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads a segment's frames up to the first one that is not intact. The archive's checksum covers only the payload, so each header is
 * compared with the previous one. Plain files are not mapped, because a bad sector would then crash the JVM.
 */
public final class FrameScan {
    public static final IntConsumer FULL_SPEED = _ -> {};

    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int MAX_DATA_FRAME = 16 << 10;
    private static final int MIN_MTU = 1_024;
    private static final int READ_LENGTH = 64 << 10;

    private final FrameChecksum checksum = new FrameChecksum();
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private long length;
    private int end;
    private int lastDataFrame = -1;
    private int payloadHash;
    private int headerHash;
    private int termId;
    private int termOffset;
    private int streamId;
    private boolean isInMessage;
    private boolean hasEnded;

    public static FrameScan of(Path segment) throws IOException {
        return of(segment, Integer.MAX_VALUE, FULL_SPEED);
    }

    /**
     * @param limit the offset at which to stop
     * @param pace receives the length of each read, and may wait
     */
    public static FrameScan of(Path segment, int limit, IntConsumer pace) throws IOException {
        return new FrameScan().continueTo(segment, limit, pace);
    }

    /** Reads the frames that the segment has gained since the previous call. */
    public FrameScan continueTo(Path segment, int limit, IntConsumer pace) throws IOException {
        if (SegmentNames.isCompressed(segment) || Files.notExists(segment)) {
            readBlocks(segment, limit, pace);
        } else {
            readPlain(segment, limit, pace);
        }
        return this;
    }

    /** For a segment that must be full. */
    public static void requireFull(Path segment) throws IOException {
        final FrameScan scan = of(segment);
        scan.require(segment, Long.bitCount(scan.length) == 1 ? scan.length : Long.MAX_VALUE);
    }

    public void require(Path segment, long expectedEnd) throws DamagedDataException {
        if (end < expectedEnd) {
            throw new DamagedDataException(segment + " is damaged at " + end);
        }
    }

    private void readBlocks(Path segment, int limit, IntConsumer pace) throws IOException {
        try (SegmentFile file = SegmentFile.open(segment)) {
            length = file.length();
            while (!hasEnded && end < Math.min(limit, length)) {
                final SegmentFile.Block block = file.blockAt(end);
                walk(block.bytes(), block.offset(), Math.min(limit, block.end()));
                pace.accept(block.bytes().capacity());
            }
        }
    }

    private void readPlain(Path segment, int limit, IntConsumer pace) throws IOException {
        final byte[] bytes = new byte[READ_LENGTH + MAX_DATA_FRAME];
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "r")) {
            length = file.length();
            while (!hasEnded && end < Math.min(limit, length)) {
                final int start = end;
                final int count = (int) Math.min(bytes.length, length - start);
                file.seek(start);
                file.readFully(bytes, 0, count);
                walk(new UnsafeBuffer(bytes, 0, count), start, Math.min(limit, start + Math.min(count, READ_LENGTH)));
                pace.accept(end - start);
            }
        }
    }

    private void walk(UnsafeBuffer bytes, int start, int limit) {
        while (!hasEnded && end < limit) {
            hasEnded = !accept(bytes, end - start);
        }
    }

    private boolean accept(UnsafeBuffer bytes, int at) {
        if (at + HEADER > bytes.capacity()) {
            return false;
        }
        header.wrap(bytes, at, HEADER);
        if (header.frameLength() < HEADER
                || header.frameLength() > length - end
                || !continuesTerm()
                || !hasConstantFields()) {
            return false;
        }
        final int aligned = BitUtil.align(header.frameLength(), HEADER);
        final boolean hasChecksum = aligned <= bytes.capacity() - at && checksum.matches(bytes, at, aligned);
        if (header.headerType() == HeaderFlyweight.HDR_TYPE_DATA && hasChecksum && hasPossibleFlags()) {
            lastDataFrame = end;
            isInMessage = (header.flags() & DataHeaderFlyweight.END_FLAG) == 0;
            payloadHash = 31 * payloadHash + header.sessionId();
            headerHash = 31 * headerHash + (header.frameLength() << Byte.SIZE | header.flags());
        } else if (header.headerType() != HeaderFlyweight.HDR_TYPE_PAD || (hasChecksum && aligned > HEADER)) {
            return false; // padding with a checksum is a data frame whose type has changed
        }
        termId = header.termId();
        termOffset = header.termOffset() + aligned;
        streamId = header.streamId();
        end += aligned;
        return true;
    }

    /** A replay ignores these bits, but the archive tools reject a frame in which they differ. */
    private boolean hasConstantFields() {
        return header.version() == HeaderFlyweight.CURRENT_VERSION
                && header.reservedValue() == 0
                && (header.flags() & ~DataHeaderFlyweight.BEGIN_AND_END_FLAGS) == 0;
    }

    private boolean continuesTerm() {
        if (end == 0) {
            return header.termOffset() == 0;
        }
        final boolean beginsTerm = header.termOffset() == 0 && BitUtil.isPowerOfTwo(termOffset);
        return header.streamId() == streamId
                && (beginsTerm
                        ? header.termId() == termId + 1
                        : header.termId() == termId && header.termOffset() == termOffset);
    }

    /** A message may lack its last fragment, if its leader failed. */
    private boolean hasPossibleFlags() {
        return (isInMessage || (header.flags() & DataHeaderFlyweight.BEGIN_FLAG) != 0)
                && (header.frameLength() >= MIN_MTU || (header.flags() & DataHeaderFlyweight.END_FLAG) != 0);
    }

    /** The length of the plain file. */
    public long length() {
        return length;
    }

    /** The offset after the last intact frame. */
    public int end() {
        return end;
    }

    /** The offset of the last intact frame that is not padding; -1 if there is none. */
    public int lastDataFrame() {
        return lastDataFrame;
    }

    public int payloadHash() {
        return payloadHash;
    }

    /** Covers the lengths and flags of the data frames. */
    public int headerHash() {
        return headerHash;
    }
}
