package io.lockstep.history.cache;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A period in milliseconds since 1970 UTC. The start is inclusive and the end exclusive. */
public record TimeRange(long fromMs, long toMs) {
    public static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    /** All times whose nanoseconds since 1970 fit a long. */
    public static final TimeRange ALL =
            new TimeRange(0, Instant.parse("2262-01-01T00:00:00Z").toEpochMilli());

    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[Tt ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?([Zz]|[+-]\\d\\d:?\\d\\d)?)?");
    private static final Pattern MONTH = Pattern.compile("\\d{4}-\\d\\d");

    /**
     * Parses 2024-08, 2024-08-08 or 2024-08-08T07:35, in UTC unless an offset follows.
     *
     * @return nanoseconds since 1970
     * @throws IllegalArgumentException that names the accepted forms
     */
    public static long parseNs(String text) {
        try {
            final Matcher parts = TIME.matcher(MONTH.matcher(text).matches() ? text + "-01" : text);
            if (parts.matches()) {
                final String time = parts.group(2);
                final String zone = parts.group(3);
                final OffsetDateTime at = OffsetDateTime.of(
                        LocalDate.parse(parts.group(1)),
                        time == null ? LocalTime.MIDNIGHT : LocalTime.parse(time),
                        zone == null ? ZoneOffset.UTC : ZoneOffset.of(zone.toUpperCase(Locale.ROOT)));
                return Math.addExact(Math.multiplyExact(at.toEpochSecond(), TimeUnit.SECONDS.toNanos(1)), at.getNano());
            }
        } catch (DateTimeException | ArithmeticException e) {
            // reported below, like any other invalid time
        }
        throw new IllegalArgumentException("'" + text
                + "' is not a valid time: use a date (2024-08-08), or a date and time (2024-08-08T07:35 is UTC,"
                + " 2024-08-08T07:35+09:00 has a zone)");
    }

    /** Formats a time as briefly as {@link #parseNs} accepts it. */
    public static String text(long timeMs) {
        return Instant.ofEpochMilli(timeMs).toString().replaceFirst("T00:00:00Z$|:00Z$|Z$", "");
    }

    /** The UTC day that contains a time. */
    public static TimeRange day(long timeMs) {
        return step(timeMs, DAY_MS);
    }

    /** The period of the given length, counted from 1970, that contains a time. */
    public static TimeRange step(long timeMs, long lengthMs) {
        final long fromMs = timeMs - Math.floorMod(timeMs, lengthMs);
        return new TimeRange(fromMs, fromMs + lengthMs);
    }

    /** The UTC calendar month that contains a time. */
    public static TimeRange month(long timeMs) {
        final LocalDate first = date(timeMs).withDayOfMonth(1);
        return new TimeRange(first.toEpochDay() * DAY_MS, first.plusMonths(1).toEpochDay() * DAY_MS);
    }

    public static LocalDate date(long timeMs) {
        return LocalDate.ofEpochDay(Math.floorDiv(timeMs, DAY_MS));
    }

    public boolean isEmpty() {
        return toMs <= fromMs;
    }

    public long lengthMs() {
        return Math.max(0, toMs - fromMs);
    }

    public boolean contains(long timeMs) {
        return fromMs <= timeMs && timeMs < toMs;
    }

    public TimeRange intersection(TimeRange other) {
        return new TimeRange(Math.max(fromMs, other.fromMs), Math.min(toMs, other.toMs));
    }

    public TimeRange endingBy(long endMs) {
        return new TimeRange(fromMs, Math.min(toMs, endMs));
    }

    /**
     * The whole periods that overlap this range, in order.
     *
     * @param period gives the period that contains a time, such as {@link #day}
     */
    public List<TimeRange> periods(LongFunction<TimeRange> period) {
        final List<TimeRange> periods = new ArrayList<>();
        for (long atMs = fromMs; atMs < toMs; atMs = periods.getLast().toMs) {
            periods.add(period.apply(atMs));
        }
        return periods;
    }

    @Override
    public String toString() {
        return text(fromMs) + " to " + text(toMs);
    }
}
