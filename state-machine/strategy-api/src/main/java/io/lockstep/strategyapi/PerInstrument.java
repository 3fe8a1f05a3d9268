package io.lockstep.strategyapi;

/**
 * One object for each instrument of a portfolio: see {@link Portfolio#each}.
 *
 * @param <T> the type of the objects
 */
public interface PerInstrument<T> {
    /**
     * {@return the object of an instrument}
     *
     * @param instrument one of the portfolio's
     */
    T of(Instrument instrument);
}
