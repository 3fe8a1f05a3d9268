package io.lockstep.statemachine.engine.strategy;

/**
 * The exponential moving average of a series: each new number moves it by 2 / (n + 1) of the distance. It begins with the
 * plain average of the first n. Part of the state.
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

    /** In the unit of what was added, rounded to the nearest. */
    public long get() {
        return average.get();
    }

    /** Whether it has seen n numbers. */
    public boolean isFull() {
        return average.isFull();
    }
}
