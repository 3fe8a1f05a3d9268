package io.lockstep.strategyapi;

/**
 * A strategy that trades up to 200 instruments. It needs a public constructor that takes a {@link Portfolio}.
 *
 * <p>Every member of a cell runs the strategy independently, so it must be deterministic. Only the constructor may assign fields;
 * everything that changes belongs in a {@link Variable}, a {@link State} or an indicator.
 *
 * <p>No callback runs until at least one instrument {@linkplain Instrument#isWarm is warm}. If a callback throws, the strategy is
 * stopped and its orders are cancelled. Its positions keep their exits.
 */
public interface PortfolioStrategy {
    /** Called once after each start or resume, as soon as the strategy is warm. A jar upgrade does not call it again. */
    default void onStart() {}

    /**
     * Called for each warm instrument when its bar has closed. All bars and indicators that end at this time are already updated.
     * Longer time frames are delivered first.
     *
     * @param bars the bars of one instrument in one time frame
     */
    default void onBar(Bars bars) {}

    /**
     * Called once for each period, after {@link #onBar} has been called for all instruments.
     *
     * @param timeframe the time frame whose bars have closed
     */
    default void onBars(Timeframe timeframe) {}

    /**
     * Called when the best bid or ask of a warm instrument changes. A backtest on candles calls it at each close.
     *
     * @param instrument the instrument that was quoted
     */
    default void onQuote(Instrument instrument) {}

    /**
     * Called for each full or partial fill of the strategy's orders and exits. The position already includes it.
     *
     * @param fill valid during the call only
     */
    default void onFill(Fill fill) {}

    /**
     * Called when the engine's risk checks reject an order or an exit.
     *
     * @param instrument the instrument of the order
     * @param reason the name of the rejection reason, such as {@code BALANCE}
     */
    default void onRejected(Instrument instrument, String reason) {}

    /**
     * Called when a requested calculation has a result, has failed or has timed out.
     *
     * @param calculation one that the strategy has declared
     */
    default void onCalculation(Calculation calculation) {}
}
