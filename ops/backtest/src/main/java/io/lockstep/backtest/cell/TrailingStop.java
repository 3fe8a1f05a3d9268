package io.lockstep.backtest.cell;

/**
 * A trailing stop at one point of a candle's path, in the venue's ticks.
 *
 * @param direction 1 if it follows a rising price, -1 if it follows a falling one
 * @param bestTicks the best price that it has seen, or its activation price
 * @param distance a fraction of the price
 */
record TrailingStop(int direction, long bestTicks, double distance, boolean isActive) {
    /** As a fraction of the range. On a random walk, most paths have passed a stop that ends this near to the close. */
    private static final double NEAR_CLOSE = 0.1;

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

    /** Whether it has followed the price to the candle's extreme, and the close is only just short of it. */
    boolean isPassedBeforeClose(TickCandle candle) {
        final long triggerTicks = triggerTicks(bestTicks);
        final long gapTicks = direction * (candle.close() - triggerTicks);
        return isActive
                && bestTicks == candle.extreme(direction)
                && triggerTicks >= candle.low()
                && triggerTicks <= candle.high()
                && gapTicks > 0
                && gapTicks < NEAR_CLOSE * (double) (candle.high() - candle.low());
    }
}
