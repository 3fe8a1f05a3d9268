package io.lockstep.statemachine.engine.strategy;

/** A persistent ring buffer of the latest values of a series. */
public final class Ring {
    private static final int SIZE = 0;
    private static final int NEXT = 1;
    private static final int NUMBERS = 2;

    private final Memory memory;
    private final int at;
    private final int capacity;

    Ring(Memory memory, int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("the capacity of a ring must be positive, but is " + capacity);
        }
        this.memory = memory;
        this.capacity = capacity;
        at = memory.declare(Math.addExact(capacity, NUMBERS), 0);
    }

    /** Overwrites the oldest value if the ring is full. */
    public void add(long value) {
        final long[] values = memory.values;
        final int next = (int) values[at + NEXT];
        values[at + NUMBERS + next] = value;
        values[at + NEXT] = next + 1 == capacity ? 0 : next + 1;
        values[at + SIZE] = Math.min(capacity, values[at + SIZE] + 1);
    }

    /** @param age 0 is the newest value, 1 the one before it */
    public long get(int age) {
        if (age < 0 || age >= size()) {
            throw new IndexOutOfBoundsException(
                    "the age must be below the ring's size " + size() + " and not negative, but is " + age);
        }
        final int place = (int) memory.values[at + NEXT] - 1 - age;
        return memory.values[at + NUMBERS + (place < 0 ? place + capacity : place)];
    }

    /** The number of values it holds. */
    public int size() {
        return (int) memory.values[at + SIZE];
    }

    public boolean isFull() {
        return size() == capacity;
    }

    public int capacity() {
        return capacity;
    }

    public void clear() {
        memory.values[at + SIZE] = 0;
    }
}
