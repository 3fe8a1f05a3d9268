package io.lockstep.backtest.search;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A compact sequence of numbers that is either written or read. Each number belongs to a slot, such as "bid price", and is stored as
 * the difference from the previous number of that slot, in as few bytes as it needs.
 */
final class Block {
    private static final int SLOTS = 8;

    private static final int MAX_NUMBER_BYTES = 10;
    private static final int MORE = 0x80;
    private static final int BITS = 7;

    private final long[] previous = new long[SLOTS];
    private byte[] bytes = new byte[1 << 12];
    private int position;
    private int limit;

    /** Prepares for writing. */
    void clear() {
        Arrays.fill(previous, 0);
        position = 0;
    }

    /** Prepares for reading, and returns the buffer into which the content must be copied. */
    ByteBuffer load(int length) {
        clear();
        limit = length;
        bytes = length > bytes.length ? new byte[2 * length] : bytes;
        return ByteBuffer.wrap(bytes, 0, length);
    }

    int size() {
        return position;
    }

    ByteBuffer written() {
        return ByteBuffer.wrap(bytes, 0, position);
    }

    boolean hasRemaining() {
        return position < limit;
    }

    Block put(int slot, long value) {
        if (position + MAX_NUMBER_BYTES > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        final long difference = value - previous[slot];
        previous[slot] = value;
        long rest = difference << 1 ^ difference >> (Long.SIZE - 1); // zigzag: the sign moves to the lowest bit
        for (; rest >>> BITS != 0; rest >>>= BITS) {
            bytes[position++] = (byte) (rest | MORE);
        }
        bytes[position++] = (byte) rest;
        return this;
    }

    long get(int slot) {
        long zigzag = 0;
        int shift = 0;
        byte next;
        do {
            next = bytes[position++];
            zigzag |= (long) (next & (MORE - 1)) << shift;
            shift += BITS;
        } while (next < 0);
        previous[slot] += zigzag >>> 1 ^ -(zigzag & 1);
        return previous[slot];
    }
}
