package io.lockstep.backtest.cell;

import org.jspecify.annotations.Nullable;

/** The candles that have opened but not yet closed. Timers inside them need their prices. */
@FunctionalInterface
public interface UpcomingCandles {
    UpcomingCandles NONE = (_, _, _) -> null;

    /**
     * The instrument's candle that contains a time; null if there is none.
     *
     * @param expectedCloseNs its close if it is as long as the previous one; 0 without a previous one
     */
    @Nullable
    TickCandle at(int instrumentId, long timeNs, long expectedCloseNs);
}
