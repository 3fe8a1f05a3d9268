package io.lockstep.statemachine.engine.bot;

/** A bot's request for one of its shards. The schema describes the values of each. */
public enum IntentKind {
    TARGET_LOTS,
    TARGET_WEIGHT,
    STOP_LOSS,
    TRAILING_STOP,
    TAKE_PROFIT,
    BUY_LIMIT,
    SELL_LIMIT,
    CANCEL,
    CANCEL_ALL;

    /** Whether it is a signal to trade, which expires. */
    boolean trades() {
        return this == TARGET_LOTS || this == TARGET_WEIGHT || this == BUY_LIMIT || this == SELL_LIMIT;
    }
}
