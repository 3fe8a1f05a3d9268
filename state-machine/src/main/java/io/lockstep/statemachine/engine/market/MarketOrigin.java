package io.lockstep.statemachine.engine.market;

/** What a feed is connected to. */
public enum MarketOrigin {
    /** No feed has reported it, or the feed's build is too old to. */
    UNKNOWN,
    SYNTHETIC,
    RECORDING,
    /** The paper venue, or any other server that is not the exchange. */
    PAPER_VENUE,
    TESTNET,
    EXCHANGE
}
