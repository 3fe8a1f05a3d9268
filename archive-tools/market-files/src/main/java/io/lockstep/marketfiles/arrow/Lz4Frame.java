package io.lockstep.marketfiles.arrow;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decompresses one LZ4 frame. Arrow writes linked blocks, whose matches reach into earlier blocks; lz4-java rejects such frames.
 * Corrupt input causes a {@link RuntimeException}.
 */
final class Lz4Frame {
    private static final int MAGIC = 0x184D2204;
    private static final int HAS_CONTENT_SIZE = 0x08;
    private static final int HAS_BLOCK_CHECKSUMS = 0x10;
    private static final int EXTENDED_LENGTH = 15;
    private static final int MIN_MATCH = 4;

    /** Each input byte adds at most this many output bytes. */
    private static final int MAX_RATIO = 255;

    private final ByteBuffer in;
    private final byte[] out;
    private int size;
    /** The position in the current block. */
    private int at;

    private Lz4Frame(ByteBuffer in, int length) {
        this.in = in;
        this.out = new byte[length];
    }

    /** @param length of the decompressed content */
    static byte[] decompress(ByteBuffer frame, int length) {
        if (length / MAX_RATIO > frame.remaining()) {
            throw new IllegalArgumentException("an LZ4 frame is too short for " + length + " bytes");
        }
        final Lz4Frame decoder = new Lz4Frame(frame.slice().order(ByteOrder.LITTLE_ENDIAN), length);
        decoder.readFrame();
        if (decoder.size != length) {
            throw new IllegalArgumentException("an LZ4 frame has " + decoder.size + " bytes instead of " + length);
        }
        return decoder.out;
    }

    private void readFrame() {
        if (in.getInt() != MAGIC) {
            throw new IllegalArgumentException("a buffer is not an LZ4 frame");
        }
        final int flags = in.get();
        skip(2 + ((flags & HAS_CONTENT_SIZE) == 0 ? 0 : Long.BYTES)); // block size code and header checksum
        for (int header = in.getInt(); header != 0; header = in.getInt()) {
            final int length = header & Integer.MAX_VALUE;
            if (header < 0) {
                copyLiterals(length); // the top bit marks an uncompressed block
            } else {
                readBlock(in.position() + length);
            }
            skip((flags & HAS_BLOCK_CHECKSUMS) == 0 ? 0 : Integer.BYTES);
        }
    }

    /** A block alternates between literals and matches, and ends with literals. */
    private void readBlock(int end) {
        final byte[] block =
                new byte[in.slice(in.position(), end - in.position()).remaining()];
        in.get(block);
        int to = size;
        for (at = 0; at < block.length; ) {
            final int token = block[at++] & 0xFF;
            for (int left = length(token >>> 4, block); left > 0; left--) {
                out[to++] = block[at++];
            }
            if (at < block.length) {
                int from = to - ((block[at] & 0xFF) | (block[at + 1] & 0xFF) << Byte.SIZE);
                at += Short.BYTES;
                for (int left = length(token & EXTENDED_LENGTH, block) + MIN_MATCH; left > 0; left--) {
                    out[to++] = out[from++]; // byte by byte, because a match may overlap its own output
                }
            }
        }
        size = to;
    }

    private int length(int nibble, byte[] block) {
        return nibble == EXTENDED_LENGTH ? extendedLength(block) : nibble;
    }

    private int extendedLength(byte[] block) {
        int length = EXTENDED_LENGTH;
        int more;
        do {
            more = block[at++] & 0xFF;
            length += more;
        } while (more == 0xFF);
        return length;
    }

    private void copyLiterals(int length) {
        in.get(out, size, length);
        size += length;
    }

    private void skip(int bytes) {
        in.position(in.position() + bytes);
    }
}
