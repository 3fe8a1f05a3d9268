package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.State;

/**
 * The latest values of an input, in a ring inside an indicator's state: count, next index, sum, then the values. The running sum is
 * recomputed once per revolution, so that rounding errors do not accumulate.
 */
record Window(State state, int at, Param length) {
    private static final int HEAD = 3;

    static int size(Param length, int least) {
        return HEAD + Indicator.max(length, least);
    }

    /** The index after this window. */
    int end() {
        return at + size(length, 1);
    }

    /** Adds a value unless it is NaN or infinite, and returns whether it was added and the window is full. */
    boolean add(double value) {
        if (!Double.isFinite(value)) {
            return false;
        }
        final int n = length.getInt();
        final int next = (int) state.get(at + 1);
        double sum = state.get(at + 2) - state.get(at + HEAD + next) + value;
        state.set(at + HEAD + next, value);
        if (next + 1 >= n) {
            sum = 0;
            for (int i = 0; i < n; i++) {
                sum += state.get(at + HEAD + i);
            }
        }
        state.set(at, Math.min(n, state.get(at) + 1));
        state.set(at + 1, next + 1 >= n ? 0 : next + 1);
        state.set(at + 2, sum);
        return state.get(at) >= n;
    }

    /** Adds a value to this window and to another, or to neither, so that they stay in step. */
    boolean addWith(double value, Window other, double otherValue) {
        if (!Double.isFinite(value) || !Double.isFinite(otherValue)) {
            return false;
        }
        other.add(otherValue);
        return add(value);
    }

    /** A value of a full window of length {@code n}; 0 is the oldest. */
    double get(int index, int n) {
        final int slot = (int) state.get(at + 1) + index;
        return state.get(at + HEAD + (slot < n ? slot : slot - n));
    }

    double mean() {
        return state.get(at + 2) / length.getInt();
    }

    /** The population covariance with a window that was filled in step. It is exactly 0 if either is constant. */
    double covariance(Window other) {
        final int n = length.getInt();
        final double first = state.get(at + HEAD);
        final double otherFirst = state.get(other.at + HEAD);
        double sum = 0;
        double otherSum = 0;
        double products = 0;
        for (int i = 1; i < n; i++) {
            final double x = state.get(at + HEAD + i) - first;
            final double y = state.get(other.at + HEAD + i) - otherFirst;
            sum += x;
            otherSum += y;
            products += x * y;
        }
        return (products - sum * otherSum / n) / n;
    }

    double deviation() {
        return StrictMath.sqrt(Math.max(0, covariance(this)));
    }

    double highest() {
        double highest = Double.NEGATIVE_INFINITY;
        for (int i = length.getInt() - 1; i >= 0; i--) {
            highest = Math.max(highest, state.get(at + HEAD + i));
        }
        return highest;
    }

    double lowest() {
        double lowest = Double.POSITIVE_INFINITY;
        for (int i = length.getInt() - 1; i >= 0; i--) {
            lowest = Math.min(lowest, state.get(at + HEAD + i));
        }
        return lowest;
    }
}
