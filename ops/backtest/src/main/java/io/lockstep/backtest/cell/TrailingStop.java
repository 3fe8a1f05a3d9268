package io.lockstep.backtest.cell;

/**
 * A trailing stop at one point of a candle's path, in the venue's ticks.
 *
 * @param direction 1 if it follows a rising price, -1 if it follows a falling one
 * @param bestTicks the best price that it has seen, or its activation price
 * @param distance a fraction of the price
 */
record TrailingStop(int direction, long bestTicks, double distance, boolean isActive) {
    /** Where it triggers once the price has reached a peak. */
    long triggerTicks(long peakTicks) {
        return peakTicks - direction * Math.max(1, (long) Math.ceil(peakTicks * distance));
    }

    /**
     * The price from which the first pullback reaches the stop; it can lie beyond the candle. A Brownian motion with drift advances
     * by s * (exp(d / s) - 1) on average before it falls back by d. The scale s is calibrated so that no stop earns on a fair
     * random walk. It is smaller for an active stop, which has already met the adverse extreme at its worst level.
     */
    long peakTicks(TickCandle candle) {
        final double range = (double) (candle.high() - candle.low());
        final double scale = isActive ? range / 2 : range;
        return bestTicks
                + direction * (long) Math.min(range + 1, scale * StrictMath.expm1(bestTicks * distance / scale));
    }
}
