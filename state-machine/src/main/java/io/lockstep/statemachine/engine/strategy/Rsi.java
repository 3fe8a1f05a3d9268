package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Money;

/** Wilder's relative strength index, usually of closing prices, seeded with the simple average of the first n changes. */
public final class Rsi {
    private static final long WHOLE_BP = 10_000;

    private final Smoothed rises;
    private final Smoothed falls;
    private final Variable hasLast;
    private final Variable last;

    Rsi(Memory memory, Parameter length) {
        rises = new Smoothed(memory, length, true);
        falls = new Smoothed(memory, length, true);
        hasLast = new Variable(memory, 0);
        last = new Variable(memory, 0);
        memory.register(this::isFull);
    }

    public void add(long value) {
        if (hasLast.get() == 1) {
            final long change = Math.subtractExact(value, last.get());
            rises.add(Math.max(0, change));
            falls.add(Math.max(0, -change));
        }
        hasLast.set(1);
        last.set(value);
    }

    /** The RSI in basis points, rounded to the nearest: 3000 is an RSI of 30. It is 5000 if the values never changed. */
    public long bp() {
        final long all = rises.exact() + falls.exact();
        return all == 0 ? WHOLE_BP / 2 : (Money.multiplyDivide(rises.exact(), 2 * WHOLE_BP, all) + 1) / 2;
    }

    /** Whether it has received n changes, which takes n + 1 values. */
    public boolean isFull() {
        return rises.isFull();
    }
}
