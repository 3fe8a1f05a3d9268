package io.lockstep.statemachine.engine.strategy;

/**
 * An exponential moving average with a smoothing factor of 2 / (n + 1), seeded with the simple average of the first n
 * values.
 */
public final class Ema {
    private final Smoothed average;

    Ema(Memory memory, Parameter length) {
        average = new Smoothed(memory, length, false);
        memory.register(this::isFull);
    }

    public void add(long value) {
        average.add(value);
    }

    /** In the unit of the values, rounded to the nearest. */
    public long get() {
        return average.get();
    }

    /** Whether it has received n values. */
    public boolean isFull() {
        return average.isFull();
    }
}
