package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.CalculationStatus;
import io.lockstep.statemachine.engine.calculation.DoubleBits;
import org.jspecify.annotations.Nullable;

/**
 * A value that is calculated outside the engine, for example by a model, and enters through the log. Its name ends with
 * its unit.
 */
public final class Calculation {
    private final CalculationRequests requests;
    private final int index;
    private final String name;
    private final long min;
    private final long max;
    private long value;
    private long timeNs;

    Calculation(CalculationRequests requests, int index, String name, long min, long max) {
        this.requests = requests;
        this.index = index;
        this.name = name;
        this.min = min;
        this.max = max;
    }

    public String name() {
        return name;
    }

    /**
     * Calls the workers' function. Each request leads to one {@link Strategy#onCalculation}, at the latest after the timeout, unless the
     * strategy is paused or stopped first.
     *
     * @param timeoutNs from 1 ms to 1 hour
     * @param inputs at most 100 numbers, which Python receives as floats
     * @return false if a request is pending, so that this one was not made
     */
    public boolean request(long timeoutNs, long... inputs) {
        return requests.request(index, timeoutNs, inputs);
    }

    /** Whether a request has neither a response nor timed out. */
    public boolean isPending() {
        final CalculationSlot slot = requests.find(index);
        return slot != null && slot.isPending();
    }

    /** How the last request has ended; null if none has. A first result outside the declared range is {@code INVALID}. */
    public @Nullable CalculationStatus status() {
        final CalculationSlot slot = requests.find(index);
        return slot == null ? null : slot.status();
    }

    /** The number of results of the last request; 0 if it has failed. */
    public int size() {
        final CalculationSlot slot = requests.find(index);
        return slot == null ? 0 : slot.resultCount();
    }

    /** The latest valid result, rounded to a whole number; 0 until there is one. */
    public long get() {
        return value;
    }

    /** One of the last request's results, from 0 and rounded to a whole number; 0 if there are fewer. */
    public long get(int result) {
        final CalculationSlot slot = requests.find(index);
        return slot == null || result < 0 || result >= size() ? 0 : DoubleBits.round(slot.resultBits(result));
    }

    boolean permits(long result) {
        return result >= min && result <= max;
    }

    /** The time of the request or data behind {@link #get()}; 0 until there is a result. */
    public long timeNs() {
        return timeNs;
    }

    /** Whether there is a result of at most this age. */
    public boolean isFresh(long nowNs, long maxAgeNs) {
        return timeNs != 0 && nowNs - timeNs <= maxAgeNs;
    }

    /** A clock that is ahead of the log's makes no result younger than now. */
    RejectReason set(long newValue, long newTimeNs, long nowNs) {
        if (!permits(newValue) || newTimeNs <= 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (newTimeNs < timeNs) {
            return RejectReason.OUT_OF_SEQUENCE;
        }
        value = newValue;
        timeNs = Math.min(newTimeNs, nowNs);
        return RejectReason.NONE;
    }

    public void restore(long newValue, long newTimeNs) {
        value = newValue;
        timeNs = newTimeNs;
    }
}
