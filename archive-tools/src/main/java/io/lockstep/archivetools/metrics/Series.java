package io.lockstep.archivetools.metrics;

import java.util.Arrays;

/** A time series in constant memory: when it is full, neighbouring points are merged, keeping their low, high and last value. */
public final class Series {
    private static final int POINTS = 2_048;

    private final long[] timesNs = new long[POINTS];
    private final double[] lows = new double[POINTS];
    private final double[] highs = new double[POINTS];
    private final double[] lasts = new double[POINTS];
    private int size;
    private int merged = 1;
    private int inLast;

    /** Times must not decrease. */
    public void add(long timeNs, double value) {
        if (size > 0 && inLast < merged) {
            final int last = size - 1;
            if (value < lows[last]) {
                lows[last] = value;
            } else if (value > highs[last]) {
                highs[last] = value;
            }
            lasts[last] = value;
            timesNs[last] = timeNs;
            inLast++;
            return;
        }
        if (size == POINTS) {
            halve();
        }
        timesNs[size] = timeNs;
        lows[size] = value;
        highs[size] = value;
        lasts[size] = value;
        size++;
        inLast = 1;
    }

    private void halve() {
        for (int i = 0; i < POINTS / 2; i++) {
            timesNs[i] = timesNs[2 * i + 1];
            lows[i] = Math.min(lows[2 * i], lows[2 * i + 1]);
            highs[i] = Math.max(highs[2 * i], highs[2 * i + 1]);
            lasts[i] = lasts[2 * i + 1];
        }
        size = POINTS / 2;
        merged *= 2;
        Arrays.fill(timesNs, size, POINTS, 0);
    }

    public int size() {
        return size;
    }

    /** The time of the point's last value. */
    public long timeNs(int point) {
        return timesNs[point];
    }

    public double low(int point) {
        return lows[point];
    }

    public double high(int point) {
        return highs[point];
    }

    public double last(int point) {
        return lasts[point];
    }
}
