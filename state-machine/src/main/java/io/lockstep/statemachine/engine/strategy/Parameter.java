package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;

/** A number that operators can change while the strategy runs. Its name ends with its unit, if it has one. */
public final class Parameter {
    private final String name;
    private final long standard;
    private final long min;
    private final long max;
    private long value;

    Parameter(String name, long standard, long min, long max) {
        this.name = name;
        this.standard = standard;
        this.min = min;
        this.max = max;
        value = standard;
    }

    public String name() {
        return name;
    }

    public long get() {
        return value;
    }

    /** The default value. */
    public long standard() {
        return standard;
    }

    public long min() {
        return min;
    }

    public long max() {
        return max;
    }

    RejectReason set(long newValue) {
        if (newValue < min || newValue > max) {
            return RejectReason.INVALID_VALUE;
        }
        value = newValue;
        return RejectReason.NONE;
    }

    public void restore(long newValue) {
        value = newValue;
    }
}
