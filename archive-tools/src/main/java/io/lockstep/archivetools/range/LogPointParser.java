package io.lockstep.archivetools.range;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a place in a log: 344000, 2026-11-21, 2026-11-21T07:35, 2026-11-21 07:35:12.5+09:00, 07:35, -10m. */
public final class LogPointParser implements ITypeConverter<LogPoint> {
    private static final Pattern POSITION = Pattern.compile("[0-9]+");
    private static final Pattern DATE = Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})(?:[Tt ](.+))?");
    private static final Pattern TIME =
            Pattern.compile("([0-9]{2}:[0-9]{2}(?::[0-9]{2}(?:\\.[0-9]{1,9})?)?) ?([Zz]|[+-][0-9]{2}:?[0-9]{2})?");
    private static final Pattern AGO = Pattern.compile("-([0-9]{1,9}) ?(ms|s|m|min|h|d)");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ms", ChronoUnit.MILLIS,
            "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES,
            "min", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS);
    private static final int MINUTES = "07:35".length();
    private static final int SECONDS = "07:35:12".length();

    @Override
    public LogPoint convert(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /** @throws IllegalArgumentException that says what can be written */
    public static LogPoint parse(String text) {
        try {
            if (POSITION.matcher(text).matches()) {
                return new LogPoint.Position(Long.parseLong(text));
            }
            final Matcher ago = AGO.matcher(text);
            if (ago.matches()) {
                return new LogPoint.Ago(Duration.of(Long.parseLong(ago.group(1)), UNITS.get(ago.group(2))));
            }
            final Matcher date = DATE.matcher(text);
            if (!date.matches()) {
                return time(null, text);
            }
            final LocalDate day = LocalDate.parse(date.group(1));
            return date.group(2) == null
                    ? new LogPoint.Time(day, LocalTime.MIDNIGHT, ZoneOffset.UTC, Duration.ofDays(1))
                    : time(day, date.group(2));
        } catch (DateTimeException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text
                            + "' is neither a position nor a time. Write a position (344000), a date (2026-11-21),"
                            + " a date and time (2026-11-21T07:35 is UTC, 2026-11-21T07:35+09:00 has a zone), a time of day (07:35, its last occurrence in the log), or an offset from the log's end (-10m)",
                    e);
        }
    }

    private static LogPoint time(@Nullable LocalDate day, String text) {
        final Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            throw new DateTimeException("the time is empty");
        }
        final String zone = time.group(2);
        return new LogPoint.Time(
                day,
                LocalTime.parse(time.group(1)),
                zone == null ? ZoneOffset.UTC : ZoneId.of(zone.toUpperCase(Locale.ROOT)),
                length(time.group(1)));
    }

    private static Duration length(String time) {
        if (time.length() == MINUTES) {
            return Duration.ofMinutes(1);
        }
        Duration length = Duration.ofSeconds(1);
        for (int digit = SECONDS + 1; digit < time.length(); digit++) {
            length = length.dividedBy(10);
        }
        return length;
    }
}
