package io.lockstep.marketfiles.text;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Times as programs and people write them, in nanoseconds since 1970: Unix times in seconds to nanoseconds, dates of all
 * common spellings with and without time, offset and zone, a spreadsheet's numbers of days. No garbage for the usual ones.
 */
final class TimeText {
    /** There is no time: an empty field. */
    static final long NONE = Long.MIN_VALUE;

    private static final long SECOND_NS = 1_000_000_000;
    private static final long DAY_NS = 86_400 * SECOND_NS;

    private static final Pattern FLOAT = Pattern.compile("\\d\\.(\\d+)[eE]\\+?(?:0?9|1\\d)");

    /** With fewer decimals, a Unix time is not precise to the second. */
    private static final int FLOAT_DECIMALS_MIN = 9;

    private final DateOrder order;
    private final LocalTimes local;
    private final DateParts parts = new DateParts();

    /** The last date, since the next one is the same nearly always. */
    private int year;

    private int month;
    private int day;
    private long epochDay;

    private long alternativeNs = NONE;

    /** @param zone of times that do not say theirs */
    TimeText(DateOrder order, ZoneId zone) {
        this.order = order;
        this.local = new LocalTimes(zone);
    }

    DateOrder order() {
        return order;
    }

    /**
     * @return {@link #NONE} if the field is empty
     * @throws IllegalArgumentException if it is no time; the message begins with the text
     */
    long parse(byte[] text, int begin, int end) {
        return parse(text, begin, end, 0, 0);
    }

    /** As the other, with the time of the day in a field of its own: anywhere in the same bytes. */
    long parse(byte[] text, int begin, int end, int clockBegin, int clockEnd) {
        alternativeNs = NONE;
        final long unix = UnixTime.parse(text, begin, end);
        if (unix != UnixTime.NO_UNIX_TIME && clockBegin == clockEnd) {
            return unix;
        }
        if (Texts.isBlank(text, begin, end)) {
            return NONE;
        }
        if (!parts.read(text, begin, end, order)
                || (clockBegin < clockEnd && !parts.readClock(text, clockBegin, clockEnd))) {
            return parseFloat(Texts.string(text, begin, end));
        }
        final long localNs = epochDay(text, begin, end) * DAY_NS + parts.nanoOfDay;
        if (parts.hasOffset) {
            return localNs - parts.offsetSeconds * SECOND_NS;
        }
        final long timeNs = local.toUtc(localNs);
        alternativeNs = local.alternativeNs(localNs);
        return timeNs;
    }

    /**
     * Chooses between the two meanings of a local time in the hour that repeats: the first one that is not before a bound.
     *
     * @param timeNs the result of the latest {@link #parse}
     * @param direction -1 if time runs backwards, otherwise 1
     */
    long resolve(long timeNs, long boundNs, int direction) {
        if (alternativeNs == NONE) {
            return timeNs;
        }
        final long earlierNs = Math.min(timeNs, alternativeNs);
        final long laterNs = Math.max(timeNs, alternativeNs);
        return (direction > 0 ? earlierNs >= boundNs : laterNs > boundNs) ? earlierNs : laterNs;
    }

    /** A Unix time with an exponent, as NumPy writes it. A spreadsheet writes too few digits to recover the time. */
    private static long parseFloat(String text) {
        final Matcher number = FLOAT.matcher(text);
        if (!number.matches()) {
            throw new IllegalArgumentException(
                    text + " is not a time; expected a Unix time or a date such as 2024-01-31 17:30");
        }
        final byte[] plain = new BigDecimal(text).toPlainString().getBytes(StandardCharsets.US_ASCII);
        final long timeNs = UnixTime.parse(plain, 0, plain.length);
        if (number.group(1).length() < FLOAT_DECIMALS_MIN || timeNs == UnixTime.NO_UNIX_TIME) {
            throw new IllegalArgumentException(text + " is not a precise time; export the column with all its digits");
        }
        return timeNs;
    }

    private long epochDay(byte[] text, int begin, int end) {
        if (parts.year != year || parts.month != month || parts.day != day) {
            try {
                epochDay = LocalDate.of(parts.year, parts.month, parts.day).toEpochDay();
            } catch (DateTimeException e) {
                throw new IllegalArgumentException(
                        Texts.string(text, begin, end) + " is not a date: " + e.getMessage(), e);
            }
            year = parts.year;
            month = parts.month;
            day = parts.day;
        }
        return epochDay;
    }
}
