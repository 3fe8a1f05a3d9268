package io.lockstep.simulation.hedge;

/** The events of a hedge world. Most affect one leg, and last up to 40 s. */
enum HedgeEvent {
    /** No message passes between the gateway and the exchange. */
    OUTAGE(Effect.DISCONNECTS),
    /** Requests arrive, but responses do not. */
    LOST_RESPONSES(Effect.DISCONNECTS),
    MAINTENANCE(Effect.DISCONNECTS),
    GATEWAY_DOWN(Effect.DISCONNECTS),
    /** The paper venue's faults of requests and events, at high rates. */
    PROTOCOL_FAULTS(Effect.DISCONNECTS),
    /** The exchange rejects every order, and the cell cannot foresee that. */
    REJECTIONS(Effect.BLOCKS),
    FEED_DOWN(Effect.BLOCKS),
    WITHDRAWAL(Effect.BLOCKS),
    POSITION_LIMIT(Effect.BLOCKS),
    KILL(Effect.BLOCKS),
    HALT,
    LOSS_LIMIT,
    ORDER_RATE,
    /** The best price has little quantity, and the next is beyond the slippage limit. */
    THIN_BOOK,
    /** Both exchanges' prices move by 0.5% a second. */
    TREND,
    LIQUIDATION,
    DELEVERAGING,
    OUTSIDE_TRADE,
    CLOSE,
    ASSIGN,
    STOP_LOSS,
    PAUSE,
    STOP,
    EXIT,
    FORCED_EXIT,
    STRATEGY_FAULT,
    FAILOVER,
    RESTORE;

    enum Effect {
        NONE,
        /** The leg may be unable to trade, but the cell learns the outcome of each order. */
        BLOCKS,
        DISCONNECTS
    }

    final Effect effect;

    HedgeEvent() {
        this(Effect.NONE);
    }

    HedgeEvent(Effect effect) {
        this.effect = effect;
    }
}
