package io.lockstep.clusternode.aeron;

import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/** A segment as an archive writes it, with frames of one length, and files of it. */
public final class MadeRecording {
    public static final int SEGMENT = 4 << 20;
    public static final int FRAME = 128;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final UnsafeBuffer segment = new UnsafeBuffer(ByteBuffer.allocateDirect(SEGMENT));

    /** All of one term. */
    public MadeRecording(int frames) {
        this(frames, SEGMENT);
    }

    public MadeRecording(int frames, int termLength) {
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        for (int at = 0; at < frames * FRAME; at += FRAME) {
            segment.putBytes(at, DataHeaderFlyweight.createDefaultHeader(0, 100, 0), 0, HEADER);
            header.wrap(segment, at, HEADER);
            header.frameLength(FRAME);
            header.termOffset(at % termLength);
            segment.setMemory(at + HEADER, FRAME - HEADER, (byte) (at / FRAME));
            header.sessionId(Checksums.crc32c().compute(segment.addressOffset(), at + HEADER, FRAME - HEADER));
        }
    }

    /** Only its header comes to the disk, and a part of the rest. */
    public MadeRecording spoil(int frame) {
        segment.putByte(frame * FRAME + FRAME - 1, (byte) ~segment.getByte(frame * FRAME + FRAME - 1));
        return this;
    }

    /** Nothing of some frames comes to the disk. */
    public MadeRecording lose(int frame, int count) {
        segment.setMemory(frame * FRAME, count * FRAME, (byte) 0);
        return this;
    }

    public Path save(Path file) throws IOException {
        return Files.write(file, first(SEGMENT / FRAME));
    }

    /** What there is when only the first frames are left. */
    public byte[] first(int frames) {
        final byte[] bytes = new byte[SEGMENT];
        segment.getBytes(0, bytes, 0, frames * FRAME);
        return bytes;
    }
}
