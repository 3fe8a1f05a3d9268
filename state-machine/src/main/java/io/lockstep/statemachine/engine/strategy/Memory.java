package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Slots;

/** All persistent state of a strategy, in the order of declaration, as it is stored in a snapshot. */
public final class Memory {
    /** The most numbers of one strategy, which keeps snapshots fast. */
    public static final int MOST = 1 << 20;

    /** Replaced when it grows, so it must not be cached. In use up to {@link #size}. */
    long[] values = new long[16];

    private long[] initial = new long[16];
    private int size;
    private final Slots<Indicator> indicators = new Slots<>();

    /** Appends numbers, and returns the index of the first. */
    int declare(int count, long initialValue) {
        if (count < 1 || count > MOST - size) {
            throw new IllegalArgumentException("cannot add " + count + " numbers to the strategy's state: it has "
                    + size + ", and can hold 1 to " + MOST);
        }
        final int at = size;
        size += count;
        if (size > values.length) {
            values = longer(values, size);
            initial = longer(initial, size);
        }
        for (int i = at; i < size; i++) {
            values[i] = initialValue;
            initial[i] = initialValue;
        }
        return at;
    }

    private static long[] longer(long[] old, int size) {
        final long[] longer = new long[Math.max(size, old.length * 2)];
        System.arraycopy(old, 0, longer, 0, old.length);
        return longer;
    }

    /** Resets all numbers to their initial values. */
    void forget() {
        System.arraycopy(initial, 0, values, 0, size);
    }

    /** Registers an indicator whose values are kept here. */
    void register(Indicator indicator) {
        indicators.add(indicator);
    }

    /** The number of declared indicators and windows that have not yet received their full length of data. */
    public int unreadyIndicators() {
        int count = 0;
        for (int i = 0; i < indicators.end(); i++) {
            count += indicators.get(i).isReady() ? 0 : 1;
        }
        return count;
    }

    public int size() {
        return size;
    }

    public long get(int index) {
        return values[index];
    }

    public void restore(int index, long value) {
        if (index >= size) {
            throw new IllegalStateException("a strategy remembers " + size
                    + " numbers, and the snapshot has more of it: another version of the strategy wrote it");
        }
        values[index] = value;
    }
}
