package io.lockstep.history.cache;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The length of a candle. It divides a day, so that candles start at midnight UTC at every venue. */
public record Interval(long ms) {
    private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,5}) ?(s|m|min|[hH]|[dD])");
    private static final long SECOND_MS = 1_000;
    private static final long MINUTE_MS = 60 * SECOND_MS;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    public Interval {
        if (!isValid(ms)) {
            throw invalid(Duration.ofMillis(ms).toString().substring(2).toLowerCase(Locale.ROOT));
        }
    }

    public static boolean isValid(long ms) {
        return ms > 0 && ms % SECOND_MS == 0 && TimeRange.DAY_MS % ms == 0;
    }

    /** Parses 1m, 4h or 1d. 1M is rejected, because venues mean a month by it. */
    public static Interval parse(String text) {
        final Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw invalid(text);
        }
        final long ms = Long.parseLong(parts.group(1))
                * switch (parts.group(2)) {
                    case "s" -> SECOND_MS;
                    case "m", "min" -> MINUTE_MS;
                    case "h", "H" -> HOUR_MS;
                    default -> TimeRange.DAY_MS;
                };
        if (!isValid(ms)) {
            throw invalid(text);
        }
        return new Interval(ms);
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "'" + text + "' is not a candle interval: it must divide a day, such as 1m, 15m, 4h or 1d");
    }

    /** The start of the candle that contains a time. */
    public long floor(long timeMs) {
        return timeMs - Math.floorMod(timeMs, ms);
    }

    @Override
    public String toString() {
        if (ms == TimeRange.DAY_MS) {
            return "1d";
        }
        if (ms % HOUR_MS == 0) {
            return ms / HOUR_MS + "h";
        }
        return ms % MINUTE_MS == 0 ? ms / MINUTE_MS + "m" : ms / SECOND_MS + "s";
    }
}
