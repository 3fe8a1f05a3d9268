package io.lockstep.statemachine.engine.strategy;

/** Wilder's average true range, seeded with the simple average of the first n bars. */
public final class Atr {
    private final Smoothed average;
    private final Variable lastClose;

    Atr(Memory memory, Parameter length) {
        average = new Smoothed(memory, length, true);
        lastClose = new Variable(memory, 0);
        memory.register(this::isFull);
    }

    /** Adds the latest closed bar. */
    public void add(Bars bars) {
        add(bars.highTicks(), bars.lowTicks(), bars.closeTicks());
    }

    /** All prices must be positive. */
    public void add(long highTicks, long lowTicks, long closeTicks) {
        final long before = lastClose.get();
        final long high = before == 0 ? highTicks : Math.max(highTicks, before);
        final long low = before == 0 ? lowTicks : Math.min(lowTicks, before);
        average.add(high - low);
        lastClose.set(closeTicks);
    }

    /** In ticks, rounded to the nearest. */
    public long ticks() {
        return average.get();
    }

    /** Whether it has received n bars. */
    public boolean isFull() {
        return average.isFull();
    }
}
