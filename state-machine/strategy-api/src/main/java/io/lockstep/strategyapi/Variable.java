package io.lockstep.strategyapi;

/** A persistent number. It is part of every snapshot, and holds whole numbers such as order ids exactly. */
public interface Variable {
    /** {@return the value} */
    double get();

    /**
     * Changes the value.
     *
     * @param value the new value
     */
    void set(double value);
}
