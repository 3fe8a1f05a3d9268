package io.lockstep.python;

import io.lockstep.statemachine.engine.portfolio.BarSeries;
import java.util.Arrays;

/** The bars of one series as variable-length differences, in a quarter of the memory of their words. */
final class PackedBars {
    private static final int WORDS = 1 + BarSeries.FIELDS;
    private static final int MAX_BAR_BYTES = 10 * WORDS;

    private final long lengthNs;
    private final long[] last = new long[WORDS];
    private byte[] bytes = new byte[0];
    private int size;

    PackedBars(long lengthNs) {
        this.lengthNs = lengthNs;
    }

    /** The closing time of the last bar; 0 if there is none. */
    long closeNs() {
        return last[0];
    }

    void add(long closeNs, BarSeries series, int ago) {
        if (size + MAX_BAR_BYTES > bytes.length) {
            bytes = Arrays.copyOf(bytes, size + size / 2 + MAX_BAR_BYTES);
        }
        last[0] += lengthNs;
        put(0, closeNs);
        for (int field = 0; field < BarSeries.FIELDS; field++) {
            put(1 + field, series.value(ago, field));
        }
    }

    private void put(int word, long value) {
        final long change = value - last[word];
        last[word] = value;
        long rest = (change << 1) ^ (change >> 63);
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
    }

    void writeTo(RecordWriter out) {
        final long[] bar = new long[WORDS];
        for (int at = 0; at < size; ) {
            bar[0] += lengthNs;
            for (int word = 0; word < WORDS; word++) {
                long zigzag = 0;
                int shift = 0;
                do {
                    zigzag |= (bytes[at] & 0x7FL) << shift;
                    shift += 7;
                } while (bytes[at++] < 0);
                bar[word] += (zigzag >>> 1) ^ -(zigzag & 1);
                out.put(bar[word]);
            }
        }
    }
}
