package io.lockstep.statemachine.engine.market;

import io.lockstep.statemachine.engine.Levels;

/** Where an instrument is traded. */
public enum Venue {
    BINANCE_SPOT(Levels.FIRST),
    BINANCE_USDM(Levels.FIRST),
    OKX_SPOT(Levels.FIRST),
    OKX_SWAP(Levels.FIRST),
    OKX_FUTURES(Levels.FIRST),
    BYBIT_SPOT(Levels.FIRST),
    BYBIT_LINEAR(Levels.FIRST);

    private final int level;

    Venue(int level) {
        this.level = level;
    }

    /** The behaviour level from which it is accepted. A new venue needs an unreleased level, because older members reject it. */
    public int level() {
        return level;
    }

    /** Whether trade ids are hashes of text, so that only the venue's time orders its fills. */
    public boolean hasTextIds() {
        return this == BYBIT_SPOT || this == BYBIT_LINEAR;
    }

    /** Whether the price band is only an upper bound for a buy and a lower bound for a sell. */
    public boolean hasOneSidedBands() {
        return this == BINANCE_USDM;
    }
}
