package io.lockstep.marketfiles.text;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Derives the period of a candle from the one or two times in its row. */
final class CandleTimes {
    private static final long SECOND_NS = 1_000_000_000;
    private static final long MINUTE_NS = 60 * SECOND_NS;

    private final long intervalNs;
    private final @Nullable CalendarMonths months;
    private final ZoneId zone;

    CandleTimes(Layout layout, ZoneId zone) {
        intervalNs = layout.intervalNs();
        months = layout.months();
        this.zone = zone;
    }

    void fromOpen(CandleRow candle, long openNs) {
        candle.openTimeNs = openNs;
        candle.closeTimeNs = openNs + intervalNs;
        if (months != null) {
            months.setTimes(candle, openNs, false, zone);
        }
    }

    void fromClose(CandleRow candle, long lastNs) {
        candle.closeTimeNs = end(lastNs - intervalNs, lastNs);
        candle.openTimeNs = candle.closeTimeNs - intervalNs;
        if (months != null) {
            months.setTimes(candle, candle.closeTimeNs, true, zone);
        }
    }

    /** Returns false if it replaced a close time that is missing or too early, as Binance has it for hours in which trading was halted. */
    boolean fromBoth(CandleRow candle, long openNs, long lastNs, TimeGrid grid) {
        if (lastNs > openNs) {
            candle.openTimeNs = openNs;
            candle.closeTimeNs = end(openNs, grid.fit(lastNs));
            return true;
        }
        if (intervalNs == 0) {
            throw new IllegalArgumentException(
                    "the close time is not after the open time; set the candle length, for example --interval 1h");
        }
        fromOpen(candle, openNs);
        return false;
    }

    /** Many tables have the last instant of a candle, 12:00:59.999 or 12:00:59, and not its end. */
    private static long end(long beginNs, long lastNs) {
        final long wholeSecondNs = -Math.floorDiv(-lastNs, SECOND_NS) * SECOND_NS;
        return (wholeSecondNs + SECOND_NS - beginNs) % MINUTE_NS == 0 ? wholeSecondNs + SECOND_NS : wholeSecondNs;
    }
}
