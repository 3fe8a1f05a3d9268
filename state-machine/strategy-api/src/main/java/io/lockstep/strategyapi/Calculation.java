package io.lockstep.strategyapi;

import java.time.Duration;

/**
 * A function that runs outside the engine, such as a model in Python. The strategy requests it with some numbers, and later receives
 * {@link PortfolioStrategy#onCalculation}. The result enters through the log, so members and replays never run the function.
 */
public interface Calculation {
    /** How the last request has ended. */
    enum Status {
        /** No request has ended yet. */
        NONE,
        /** A result arrived before the deadline. */
        OK,
        /** The function raised an exception, its worker died, or the workers are overloaded. */
        FAILED,
        /** The function returned something other than 1 to 16 finite numbers. */
        INVALID,
        /** No result arrived before the deadline. A later one is ignored. */
        TIMED_OUT
    }

    /** {@return the name of the workers' function} */
    String name();

    /**
     * {@return the instrument that declared it}
     *
     * @throws IllegalStateException if the portfolio declared it
     */
    Instrument instrument();

    /**
     * Requests the calculation, unless a request is pending. Each request leads to one call of {@link PortfolioStrategy#onCalculation},
     * at the latest after the timeout, unless the strategy is stopped first.
     *
     * @param timeout from 1 ms to 1 hour
     * @param inputs at most 100 numbers
     * @return false if a request is pending, so that this one was not made
     */
    boolean request(Duration timeout, double... inputs);

    /** {@return whether a request has neither a response nor timed out} */
    boolean isPending();

    /** {@return how the last request has ended} */
    Status status();

    /** {@return the first result of the last request that has ended; NaN unless the status is OK} */
    double get();

    /**
     * {@return one of the results; NaN if there are fewer}
     *
     * @param index from 0
     */
    double get(int index);

    /** {@return the number of results; 0 unless the status is OK} */
    int size();
}
