package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;

/**
 * Receives a bot's events on a replica of the engine, at the moments when a Java strategy would be called. It must neither throw nor
 * change the engine's state. A key is the bot's own number for a limit order, and 0 for the orders of targets and exits.
 */
public interface BotListener {
    BotListener NONE = new BotListener() {};

    /** The strategy was started or resumed, and is warm. */
    default void onStart() {}

    default void onQuote(PortfolioLeg leg) {}

    default void onTrade(PortfolioLeg leg, Side aggressor, long priceTicks, long lots) {}

    /** The bars of at least one time frame have closed. */
    default void onBars() {}

    default void onOrder(PortfolioLeg leg, SyntheticOrder order, long key) {}

    default void onFill(PortfolioLeg leg, SyntheticOrder order, long key, long priceTicks, long lots) {}

    /** @param reason the name of a {@code RejectReason}, or STALE_SIGNAL, WARMING_UP or DUPLICATE_KEY */
    default void onRejected(PortfolioLeg leg, long key, String reason) {}
}
