package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.State;

/** An exponential average inside an indicator's state: count, then value. It starts from the mean of the first values. */
record Smoothing(State state, int at) {
    static final int SIZE = 2;

    /** Adds a value with the weight 2 / (length + 1); returns the average, or NaN. */
    double ema(double value, int length) {
        return add(value, length, 2.0 / (length + 1));
    }

    /** Adds a value with Wilder's weight 1 / length; returns the average, or NaN. */
    double wilder(double value, int length) {
        return add(value, length, 1.0 / length);
    }

    private double add(double value, int length, double weight) {
        if (!Double.isFinite(value)) {
            return Double.NaN;
        }
        final double count = state.get(at) + 1;
        final double before = state.get(at + 1);
        if (count > length) {
            state.set(at + 1, before + (value - before) * weight);
        } else {
            state.set(at, count);
            state.set(at + 1, count < length ? before + value : (before + value) / length);
        }
        return count < length ? Double.NaN : state.get(at + 1);
    }
}
