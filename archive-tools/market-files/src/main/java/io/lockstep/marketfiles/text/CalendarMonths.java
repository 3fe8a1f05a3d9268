package io.lockstep.marketfiles.text;

import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The periods of monthly, quarterly and yearly candles, which differ in length.
 *
 * @param isLabelledByLastDay whether a row has the date of its period's last day, as pandas writes it
 */
record CalendarMonths(int count, boolean isLabelledByLastDay) {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int MIN_DAYS = 27;
    private static final double MEAN_DAYS = 30.44;

    /** Null unless all times are on the first day of a month, or all on the last. */
    static @Nullable CalendarMonths of(long intervalNs, List<Long> timesNs) {
        if (intervalNs < MIN_DAYS * DAY_NS) {
            return null;
        }
        final int count = (int) Math.round(intervalNs / MEAN_DAYS / DAY_NS);
        if (timesNs.stream().allMatch(each -> nearestDate(each).getDayOfMonth() == 1)) {
            return new CalendarMonths(count, false);
        }
        return timesNs.stream().allMatch(each -> nearestDate(each + DAY_NS).getDayOfMonth() == 1)
                ? new CalendarMonths(count, true)
                : null;
    }

    /** Midnight in another zone is up to half a day from midnight in UTC. */
    private static LocalDate nearestDate(long timeNs) {
        return LocalDate.ofEpochDay(Math.floorDiv(timeNs + DAY_NS / 2, DAY_NS));
    }

    /** Sets both times of a candle from the only time in its row. */
    void setTimes(CandleRow candle, long timeNs, boolean isClose, ZoneId zone) {
        if (isClose || isLabelledByLastDay) {
            candle.closeTimeNs = isLabelledByLastDay ? moved(timeNs, Period.ofDays(1), zone) : timeNs;
            candle.openTimeNs = moved(candle.closeTimeNs, Period.ofMonths(-count), zone);
        } else {
            candle.openTimeNs = timeNs;
            candle.closeTimeNs = moved(timeNs, Period.ofMonths(count), zone);
        }
    }

    private static long moved(long timeNs, Period period, ZoneId zone) {
        final LocalDate date = nearestDate(timeNs);
        final ZoneId own =
                timeNs % DAY_NS == 0 && date.atStartOfDay(zone).getOffset().getTotalSeconds() != 0
                        ? ZoneOffset.UTC
                        : zone;
        return timeNs
                + TimeUnit.SECONDS.toNanos(date.plus(period).atStartOfDay(own).toEpochSecond()
                        - date.atStartOfDay(own).toEpochSecond());
    }
}
