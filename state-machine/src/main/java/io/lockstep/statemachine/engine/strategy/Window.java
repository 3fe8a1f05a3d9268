package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.time.EngineClock;

/**
 * A rolling window over a duration or a number of samples: average, standard deviation, high and low. Results have the
 * unit of the values; scale the values for more precision.
 *
 * <p>A window over samples is exact. A window over a duration moves in steps of one sixtieth: it covers the current step
 * and the 59 before it. Changing its length parameter empties it.
 */
public final class Window {
    private static final int STEPS = 60;

    /** Header slots: the number of parts, and the length with which a parameter change is detected. */
    private static final int PARTS = 0;

    private static final int STEP_NS = 1;

    /** The newest part's sequence number and ring index. */
    private static final int NUMBER = 2;

    private static final int PLACE = 3;

    /** The sequence number of the part that holds the first sample. */
    private static final int SINCE = 4;

    /** Values are stored relative to the first sample, to keep the sums small. */
    private static final int BASE = 5;

    private static final int TOTAL = 6;

    /** Slots of each part, and of the totals. */
    private static final int WEIGHT = 0;

    private static final int SUM = 1;
    private static final int SQUARES_HIGH = 2;
    private static final int SQUARES_LOW = 3;
    private static final int SUMS = 4;

    private final Memory memory;
    private final EngineClock clock;
    private final Parameter length;
    private final boolean isTime;
    private final int at;
    private final Extreme highest;
    private final Extreme lowest;

    /** @param length a duration if its name ends with Ns; otherwise a number of samples, with space for its maximum */
    Window(Memory memory, EngineClock clock, Parameter length) {
        this.memory = memory;
        this.clock = clock;
        this.length = length;
        isTime = length.name().endsWith("Ns");
        final int capacity = isTime ? STEPS : Math.toIntExact(length.max());
        at = memory.declare(TOTAL + SUMS * (1 + capacity), 0);
        highest = new Extreme(memory, capacity, 1);
        lowest = new Extreme(memory, capacity, -1);
        memory.register(this::wasFull);
    }

    public void add(long value) {
        add(value, 1);
    }

    /**
     * Adds a weighted value. With trade prices weighted by quantity, {@link #average} is the VWAP.
     *
     * @param weight must be positive
     * @throws ArithmeticException if the sums overflow
     */
    public void add(long value, long weight) {
        if (weight <= 0) {
            throw new IllegalArgumentException("the weight of a sample must be positive, but is " + weight);
        }
        final long[] values = memory.values;
        goOn(isTime ? 0 : 1);
        if (values[at + TOTAL + WEIGHT] == 0) {
            values[at + BASE] = value;
            values[at + SINCE] = values[at + NUMBER];
        }
        final long away = Math.subtractExact(value, values[at + BASE]);
        final long sum = Math.multiplyExact(away, weight);
        final long squaresHigh = Math.multiplyHigh(sum, away);
        count(values, at + TOTAL, weight, sum, squaresHigh, sum * away);
        count(values, part(values[at + PLACE]), weight, sum, squaresHigh, sum * away);
        highest.add(values[at + NUMBER], value);
        lowest.add(values[at + NUMBER], value);
    }

    private static void count(long[] values, int to, long weight, long sum, long squaresHigh, long squaresLow) {
        final long newSum = Math.addExact(values[to + SUM], sum);
        values[to + WEIGHT] = Math.addExact(values[to + WEIGHT], weight);
        values[to + SUM] = newSum;
        values[to + SQUARES_LOW] += squaresLow;
        values[to + SQUARES_HIGH] += squaresHigh + Wide.carry(values[to + SQUARES_LOW], squaresLow);
    }

    /** Evicts the parts that have left the window. */
    private void goOn(int samples) {
        final long[] values = memory.values;
        final long wanted = length.get();
        final long stepNs = isTime ? Math.ceilDiv(wanted, STEPS) : 0;
        final long parts = isTime ? STEPS : wanted;
        if (values[at + STEP_NS] != stepNs || values[at + PARTS] != parts) {
            clear();
            values[at + STEP_NS] = stepNs;
            values[at + PARTS] = parts;
            values[at + NUMBER] = 0;
            values[at + PLACE] = 0;
        }
        final long before = values[at + NUMBER];
        final boolean isSameStep = isTime && clock.nowNs() - before * stepNs < stepNs;
        final long number = isSameStep ? before : isTime ? clock.nowNs() / stepNs : before + samples;
        if (number - before >= parts) {
            clear();
        } else {
            for (long next = before; next < number; next++) {
                dropOldest(values);
            }
            highest.forget(number - parts);
            lowest.forget(number - parts);
        }
        values[at + NUMBER] = number;
    }

    private void dropOldest(long[] values) {
        final long place = values[at + PLACE] + 1 == values[at + PARTS] ? 0 : values[at + PLACE] + 1;
        values[at + PLACE] = place;
        final int oldest = part(place);
        if (values[oldest + WEIGHT] > 0) {
            final int total = at + TOTAL;
            values[total + WEIGHT] -= values[oldest + WEIGHT];
            values[total + SUM] -= values[oldest + SUM];
            values[total + SQUARES_HIGH] -= values[oldest + SQUARES_HIGH]
                    + Wide.carry(values[total + SQUARES_LOW], values[oldest + SQUARES_LOW]);
            values[total + SQUARES_LOW] -= values[oldest + SQUARES_LOW];
            forget(values, oldest, SUMS);
        }
    }

    private int part(long place) {
        return at + TOTAL + SUMS * (1 + (int) place);
    }

    private static void forget(long[] values, int from, int count) {
        for (int i = from; i < from + count; i++) {
            values[i] = 0;
        }
    }

    /** Empties the window. */
    public void clear() {
        forget(memory.values, at + TOTAL, SUMS * (1 + (int) memory.values[at + PARTS]));
        highest.clear();
        lowest.clear();
    }

    /** Whether it has received data for its whole length. Before that, results cover a shorter span. */
    public boolean isFull() {
        goOn(0);
        return wasFull();
    }

    /** As of the last time the window was used. */
    private boolean wasFull() {
        final long parts = memory.values[at + NUMBER] - memory.values[at + SINCE] + (isTime ? 0 : 1);
        return memory.values[at + TOTAL + WEIGHT] > 0 && parts >= memory.values[at + PARTS];
    }

    /** The number of samples, or the sum of their weights. */
    public long total() {
        goOn(0);
        return memory.values[at + TOTAL + WEIGHT];
    }

    /** The weighted average, rounded to the nearest; 0 if the window is empty. */
    public long average() {
        final long total = total();
        if (total == 0) {
            return 0;
        }
        final long sum = memory.values[at + TOTAL + SUM];
        final long average = Math.floorDiv(sum, total);
        final long rest = sum - average * total;
        return memory.values[at + BASE] + average + (rest >= total - rest ? 1 : 0);
    }

    /** The population standard deviation, rounded down; 0 if the window is empty. */
    public long deviation() {
        final long total = total();
        if (total == 0) {
            return 0;
        }
        final long[] values = memory.values;
        final long sum = values[at + TOTAL + SUM];
        final long average = Math.floorDiv(sum, total);
        final long rest = sum - average * total;

        // The squares of the distances from the rounded average, and from there what the rounding was about.
        final long twice = Math.addExact(sum, rest);
        final long high = Math.multiplyHigh(average, twice);
        final long low = average * twice;
        final long squaresLow = values[at + TOTAL + SQUARES_LOW];
        final long squaresHigh = values[at + TOTAL + SQUARES_HIGH] - high - Wide.carry(squaresLow, low);
        final long restLow = rest * rest;
        final long restHigh = Math.multiplyHigh(rest, rest);
        final long ofRest = Wide.divide(restHigh, restLow, total);
        final long roundedUp = ofRest + (ofRest * total == restLow ? 0 : 1);
        final long left = squaresLow - low;
        return Wide.squareRoot(Wide.divide(squaresHigh - Wide.carry(left, roundedUp), left - roundedUp, total));
    }

    /** The highest value; 0 if the window is empty. */
    public long highest() {
        goOn(0);
        return highest.get();
    }

    /** The lowest value; 0 if the window is empty. */
    public long lowest() {
        goOn(0);
        return lowest.get();
    }
}
