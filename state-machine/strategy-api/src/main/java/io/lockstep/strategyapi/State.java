package io.lockstep.strategyapi;

/** A persistent array of numbers. It is part of every snapshot. */
public interface State {
    /** {@return the number of values} */
    int size();

    /**
     * {@return one value}
     *
     * @param index from 0
     */
    double get(int index);

    /**
     * Changes one value.
     *
     * @param index from 0
     * @param value the new value
     */
    void set(int index, double value);
}
