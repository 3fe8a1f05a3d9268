package io.lockstep.strategyapi;

import java.time.Instant;

/**
 * The latest closed bars of one instrument in one time frame. Bars are built from trades, or from mid prices if the feed has no
 * trades. A period without any gives a bar with the previous close as all four prices, and a volume of 0.
 *
 * <p>The argument {@code ago} counts back: 0 is the latest closed bar. A bar that is not kept has NaN for every value.
 */
public interface Bars {
    /** {@return the instrument of these bars} */
    Instrument instrument();

    /** {@return the time frame of these bars} */
    Timeframe timeframe();

    /** {@return the number of bars that can be read} */
    int size();

    /**
     * {@return the first price of a bar}
     *
     * @param ago 0 is the latest closed bar
     */
    double open(int ago);

    /**
     * {@return the highest price of a bar}
     *
     * @param ago 0 is the latest closed bar
     */
    double high(int ago);

    /**
     * {@return the lowest price of a bar}
     *
     * @param ago 0 is the latest closed bar
     */
    double low(int ago);

    /**
     * {@return the last price of a bar}
     *
     * @param ago 0 is the latest closed bar
     */
    double close(int ago);

    /**
     * {@return the quantity traded in a bar}
     *
     * @param ago 0 is the latest closed bar
     */
    double volume(int ago);

    /** {@return the last price of the latest closed bar} */
    default double close() {
        return close(0);
    }

    /** {@return the closing time of the latest closed bar, in nanoseconds since the Unix epoch} */
    long closeTimeNs();

    /** {@return the closing time of the latest closed bar} */
    default Instant closeTime() {
        return Instant.ofEpochSecond(0, closeTimeNs());
    }

    /**
     * Declares that at least this many bars are kept in this time frame, even if the warm-up is shorter.
     *
     * @param count up to 100,000
     */
    void keep(int count);

    /**
     * Declares an indicator. After the bars of all instruments have closed, the engine runs the updates in the order of their
     * declaration. An update may therefore read the bars of other instruments in this time frame, and indicators declared before it.
     *
     * <p>The engine resets the state to 0 and replays the kept bars when history arrives, when one of the parameters changes, when
     * the strategy has missed bars while it was not running, and when a new jar version adds the indicator.
     *
     * @param name identifies the calculation and its constants across jar versions, such as {@code "ema"}
     * @param size the number of values in its state
     * @param update adds the latest bar; it must change nothing but the returned state
     * @param params the parameters that the calculation depends on
     * @return the indicator's state
     */
    State indicator(String name, int size, Runnable update, Param... params);
}
