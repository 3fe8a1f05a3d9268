package io.lockstep.marketfiles.text;

import java.util.Arrays;

/** Columns of whole numbers that are not negative, as variable-length differences in units of each column's common divisor. */
final class PackedColumns {
    private static final int MAX_VALUE_BYTES = 10;

    private final long[] steps;
    private final byte[] bytes;

    PackedColumns(long[][] columns) {
        steps = Arrays.stream(columns).mapToLong(PackedColumns::commonDivisor).toArray();
        final long[] last = new long[columns.length];
        byte[] out = new byte[0];
        int size = 0;
        for (int row = 0; row < columns[0].length; row++) {
            if (size + MAX_VALUE_BYTES * columns.length > out.length) {
                out = Arrays.copyOf(out, 2 * size + MAX_VALUE_BYTES * columns.length);
            }
            for (int column = 0; column < columns.length; column++) {
                final long change = (columns[column][row] - last[column]) / steps[column];
                last[column] = columns[column][row];
                long rest = (change << 1) ^ (change >> 63);
                for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
                    out[size++] = (byte) (rest | 0x80);
                }
                out[size++] = (byte) rest;
            }
        }
        bytes = Arrays.copyOf(out, size);
    }

    private static long commonDivisor(long[] values) {
        long divisor = 0;
        for (final long value : values) {
            long larger = value;
            while (divisor != 0) {
                final long rest = larger % divisor;
                larger = divisor;
                divisor = rest;
            }
            divisor = larger;
        }
        return Math.max(1, divisor);
    }

    Cursor cursor() {
        return new Cursor();
    }

    /** Reads the rows in order. */
    final class Cursor {
        private final long[] row = new long[steps.length];
        private int position;

        boolean next() {
            final byte[] in = bytes;
            int at = position;
            if (at == in.length) {
                return false;
            }
            for (int column = 0; column < row.length; column++) {
                long zigzag = 0;
                int shift = 0;
                do {
                    zigzag |= (in[at] & 0x7FL) << shift;
                    shift += 7;
                } while (in[at++] < 0);
                row[column] += steps[column] * ((zigzag >>> 1) ^ -(zigzag & 1));
            }
            position = at;
            return true;
        }

        long get(int column) {
            return row[column];
        }

        double progress() {
            return (double) position / Math.max(1, bytes.length);
        }
    }
}
