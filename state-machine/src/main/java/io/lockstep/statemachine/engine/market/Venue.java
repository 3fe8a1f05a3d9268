package io.lockstep.statemachine.engine.market;

/** Where an instrument is traded. */
public enum Venue {
    BINANCE_SPOT,
    BINANCE_USDM,
    OKX_SPOT,
    OKX_SWAP,
    OKX_FUTURES;

    /** Whether the price band is only an upper bound for a buy and a lower bound for a sell. */
    public boolean hasOneSidedBands() {
        return this == BINANCE_USDM;
    }
}
