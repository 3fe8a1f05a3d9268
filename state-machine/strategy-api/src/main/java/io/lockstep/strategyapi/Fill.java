package io.lockstep.strategyapi;

/** A full or partial execution of one of the strategy's orders. */
public interface Fill {
    /** What an order was placed for. */
    enum Cause {
        /** {@link Instrument#targetPosition}, {@link Instrument#targetWeight}, {@link Instrument#close}, or a {@link Hedge}. */
        TARGET,
        /** {@link Instrument#buyLimit}, {@link Instrument#sellLimit} or {@link Instrument#atLimit}. */
        LIMIT,
        /** {@link Instrument#stopLoss}. */
        STOP_LOSS,
        /** {@link Instrument#takeProfit}. */
        TAKE_PROFIT,
        /** {@link Instrument#trailingStop}. */
        TRAILING_STOP
    }

    /** {@return the instrument that was traded} */
    Instrument instrument();

    /** {@return the id of the order} */
    long orderId();

    /** {@return what the order was placed for} */
    Cause cause();

    /** {@return whether the order buys} */
    boolean isBuy();

    /** {@return the quantity of this fill, which is positive} */
    double quantity();

    /** {@return the price of this fill} */
    double price();

    /** {@return whether this fill completes the order} */
    boolean isComplete();
}
