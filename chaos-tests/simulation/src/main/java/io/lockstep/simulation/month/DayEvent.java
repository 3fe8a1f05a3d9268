package io.lockstep.simulation.month;

/** The possible events of a day in a month world. */
enum DayEvent {
    TRANSFERS,
    OUTSIDE_TRADE,
    TRADE_ON_A_SHARD,
    NEW_SHARD,
    DOWNTIME,
    LONG_DOWNTIME,
    MAINTENANCE,
    SLOW_RESPONSES,
    NEW_STEPS,
    FINER_STEP,
    DELISTING,
    PARTIAL_BACKSTOP,
    FEE_COIN,
    ADOPTION,
    NEW_LEVERAGE,
    WRONG_CLOCK("correct the clock"),
    EXPIRED_KEY("renew the key at the exchange"),
    UNLISTED_CHANGE("accept-balances, because no history explains the change"),
    LEVERAGE_CHANGED_IN_THE_APP("request the leverage again"),
    DELEVERAGING("unkill the shard"),
    LIQUIDATION("unkill the shard");

    /** Empty if trading must resume by itself. */
    final String remedy;

    DayEvent() {
        this("");
    }

    DayEvent(String remedy) {
        this.remedy = remedy;
    }
}
