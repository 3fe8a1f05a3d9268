package io.lockstep.statemachine.engine.market;

/** Where an instrument is traded. */
public enum Venue {
    BINANCE_SPOT,
    BINANCE_USDM,
    OKX_SPOT,
    OKX_SWAP,
    OKX_FUTURES,
    BYBIT_SPOT,
    BYBIT_LINEAR;

    /** Whether trade ids are hashes of text, so that only the venue's time orders its fills. */
    public boolean hasTextIds() {
        return this == BYBIT_SPOT || this == BYBIT_LINEAR;
    }

    /** Whether the price band is only an upper bound for a buy and a lower bound for a sell. */
    public boolean hasOneSidedBands() {
        return this == BINANCE_USDM;
    }
}
