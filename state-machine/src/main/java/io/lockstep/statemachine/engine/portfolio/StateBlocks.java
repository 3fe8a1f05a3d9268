package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Slots;
import org.agrona.collections.Object2ObjectHashMap;

/** The persistent state of a portfolio strategy, as named arrays. A snapshot stores them in the order of their declaration. */
public final class StateBlocks {
    /** Keeps the strategy's part of a snapshot below 32 MB. */
    private static final int MAX_VALUES = 4_000_000;

    private final Slots<String> keys = new Slots<>();
    private final Slots<long[]> blocks = new Slots<>();
    private final Object2ObjectHashMap<String, long[]> byKey = new Object2ObjectHashMap<>();
    private int totalValues;

    /** @throws IllegalArgumentException if the key is taken, or the state would become too large */
    public long[] declare(String key, int size) {
        if (has(key)) {
            throw new IllegalArgumentException(key + " is declared twice: give each declaration its own name");
        }
        if (size < 1) {
            throw new IllegalArgumentException("the size of " + key + " must be positive, but is " + size);
        }
        if (size > MAX_VALUES - totalValues) {
            throw new IllegalArgumentException(
                    "a strategy can keep " + MAX_VALUES + " numbers, of which each bar takes 5, but "
                            + key + " needs " + size + " more than the " + totalValues
                            + " already declared: use fewer instruments or a shorter warm-up");
        }
        return add(key, new long[size]);
    }

    /** Adds blocks that a later release has introduced, so that the earlier ones keep their places in a snapshot. */
    void append(StateBlocks later) {
        for (int i = 0; i < later.count(); i++) {
            add(later.key(i), later.values(i));
        }
    }

    private long[] add(String key, long[] values) {
        totalValues += values.length;
        keys.add(key);
        blocks.add(values);
        byKey.put(key, values);
        return values;
    }

    public boolean has(String key) {
        return byKey.containsKey(key);
    }

    /** Copies every block that has the same key and size in the previous version. */
    void inherit(StateBlocks previous) {
        for (int i = 0; i < count(); i++) {
            final long[] old = previous.byKey.get(key(i));
            if (old != null && old.length == values(i).length) {
                System.arraycopy(old, 0, values(i), 0, old.length);
            }
        }
    }

    public int count() {
        return blocks.end();
    }

    public String key(int index) {
        return keys.get(index);
    }

    public long[] values(int index) {
        return blocks.get(index);
    }

    public boolean isZero(int index) {
        for (long value : values(index)) {
            if (value != 0) {
                return false;
            }
        }
        return true;
    }

    /** The length of all blocks together. */
    public int size() {
        return totalValues;
    }

    /** @param index into all blocks together */
    public long get(int index) {
        int block = 0;
        int at = index;
        while (at >= values(block).length) {
            at -= values(block++).length;
        }
        return values(block)[at];
    }

    /** @param index into all blocks together */
    public void restore(int index, long value) {
        int block = 0;
        int at = index;
        while (at >= values(block).length) {
            at -= values(block++).length;
        }
        values(block)[at] = value;
    }
}
