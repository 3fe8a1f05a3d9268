package io.lockstep.backtest.cell;

import org.jspecify.annotations.Nullable;

/**
 * A candle in the ticks and lots of its feed instrument.
 *
 * @param sequence the instrument's update number, which also counts its quotes and depth updates
 * @param closeNs the first instant after the candle
 * @param volumeLots 0 if nothing was traded
 * @param quoteLots the quantity that orders can take at the close
 * @param movesPrice false if quotes or depth cover the same period: the candle then only builds bars
 * @param marks the mark candle that contains it, if the data has one
 */
public record TickCandle(
        int instrumentId,
        long sequence,
        long openNs,
        long closeNs,
        long open,
        long high,
        long low,
        long close,
        long volumeLots,
        long quoteLots,
        boolean movesPrice,
        @Nullable MarkCandle marks) {
    /** Candles of calendar months, or of days with a change to summer time, differ in length by at most this. */
    public static long lengthToleranceNs(long lengthNs) {
        return lengthNs / 8;
    }

    /** The high for direction 1, the low for -1. */
    long extreme(int direction) {
        return direction > 0 ? high : low;
    }

    /** This candle, with its range extended to a price. */
    TickCandle including(long ticks) {
        return ticks >= low && ticks <= high
                ? this
                : new TickCandle(
                        instrumentId,
                        sequence,
                        openNs,
                        closeNs,
                        open,
                        Math.max(high, ticks),
                        Math.min(low, ticks),
                        close,
                        volumeLots,
                        quoteLots,
                        movesPrice,
                        marks);
    }
}
