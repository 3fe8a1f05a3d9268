package io.lockstep.simulation.explore;

/** The market of the explored shard, and the kind of strategy that shares it with the operator. */
enum Setup {
    SPOT_TICK,
    SPOT_PORTFOLIO,
    PERPETUAL_TICK,
    PERPETUAL_PORTFOLIO;

    boolean isSpot() {
        return this == SPOT_TICK || this == SPOT_PORTFOLIO;
    }

    boolean hasPortfolio() {
        return this == SPOT_PORTFOLIO || this == PERPETUAL_PORTFOLIO;
    }

    /** The wallet's coins before the first action. They belong to no position. */
    long openingLots() {
        return isSpot() ? 2 : 0;
    }
}
