package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Money;

/**
 * Wilder's relative strength index of a series, the closing prices of bars mostly: which part the rises have in all changes.
 * Both are smoothed as Wilder does it, beginning with the plain average of the first n changes. Part of the state.
 */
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

    /** In basis points, rounded to the nearest: 3000 is an RSI of 30. 5000 where nothing has changed. */
    public long bp() {
        final long all = rises.exact() + falls.exact();
        return all == 0 ? WHOLE_BP / 2 : (Money.multiplyDivide(rises.exact(), 2 * WHOLE_BP, all) + 1) / 2;
    }

    /** Whether it has seen n changes. */
    public boolean isFull() {
        return rises.isFull();
    }
}
