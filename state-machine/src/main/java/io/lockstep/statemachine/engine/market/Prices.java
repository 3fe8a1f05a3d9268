package io.lockstep.statemachine.engine.market;

/** The range of the market data that a book accepts. */
final class Prices {
    /** Ten times the notional; a higher rate indicates a wrong unit. */
    private static final long MAX_FUNDING_RATE_PPB = 10_000_000_000L;

    /** Sums and differences of higher prices could overflow. */
    private static final long MAX_TICKS = Long.MAX_VALUE / 4;

    private Prices() {}

    static boolean isPrice(long ticks) {
        return ticks > 0 && ticks <= MAX_TICKS;
    }

    static boolean isFundingRate(long ratePpb) {
        return ratePpb >= -MAX_FUNDING_RATE_PPB && ratePpb <= MAX_FUNDING_RATE_PPB;
    }

    static boolean areLevelsValid(DepthUpdate update) {
        final int levels = update.levels();
        for (int level = 0; level < levels; level++) {
            if (!isPrice(update.priceTicks(level)) || update.quantityLots(level) < 0) {
                return false;
            }
        }
        return true;
    }
}
