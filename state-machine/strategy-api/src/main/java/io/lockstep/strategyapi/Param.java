package io.lockstep.strategyapi;

/** A number that operators can change while the strategy runs. Read it where it is needed: in the constructor it has its default. */
public interface Param {
    /**
     * {@return a constant, for indicators that take a parameter}
     *
     * @param value its value
     */
    static Param of(double value) {
        return new Constant(value);
    }

    /** {@return the current value} */
    double get();

    /** {@return the current value, rounded toward zero} */
    default int getInt() {
        return (int) get();
    }

    /** {@return the smallest value that it can have} */
    double min();

    /** {@return the largest value that it can have} */
    double max();
}
