package io.lockstep.statemachine.engine.strategy;

/**
 * Wilder's average true range: how far the price moves in a bar, its jump from the last one's close included. Smoothed as
 * Wilder does it, beginning with the plain average of the first n bars. Part of the state.
 */
public final class Atr {
    private final Smoothed average;
    private final Variable lastClose;

    Atr(Memory memory, Parameter length) {
        average = new Smoothed(memory, length, true);
        lastClose = new Variable(memory, 0);
        memory.register(this::isFull);
    }

    /** The bar that was completed last. */
    public void add(Bars bars) {
        add(bars.highTicks(), bars.lowTicks(), bars.closeTicks());
    }

    /** Prices are greater than zero. */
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

    /** Whether it has seen n bars. */
    public boolean isFull() {
        return average.isFull();
    }
}
