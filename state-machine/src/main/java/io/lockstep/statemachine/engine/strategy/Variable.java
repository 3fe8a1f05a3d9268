package io.lockstep.statemachine.engine.strategy;

/** A persistent number: it survives restarts and failover, and is reset when the strategy is stopped. */
public final class Variable {
    private final Memory memory;
    private final int at;

    Variable(Memory memory, long initial) {
        this.memory = memory;
        at = memory.declare(1, initial);
    }

    public long get() {
        return memory.values[at];
    }

    public void set(long newValue) {
        memory.values[at] = newValue;
    }

    /** Increments the value. */
    public void add(long more) {
        memory.values[at] += more;
    }
}
