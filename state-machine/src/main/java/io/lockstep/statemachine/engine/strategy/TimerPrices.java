package io.lockstep.statemachine.engine.strategy;

/** Lets a backtest on candles show a strategy's timer other prices than those that the timer's orders and stops meet. */
public interface TimerPrices {
    /** A live cell has only one price. */
    TimerPrices LIVE = new TimerPrices() {};

    default void beforeCallback() {}

    /** The strategy's requests are carried out after this call. */
    default void afterCallback() {}
}
