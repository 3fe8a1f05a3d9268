package io.lockstep.backtest;

import io.lockstep.codecs.Decimals;
import io.lockstep.history.cache.TimeRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses option values. An invalid value throws an IllegalArgumentException that names the accepted forms. */
final class OptionText {
    private static final int UNITS = -8;
    private static final long MAX_FUNDING_PPB = 100_000_000;
    private static final Pattern PART = Pattern.compile("([-+]?[0-9.]+) ?(%|bp|bps|ppm)");
    private static final Pattern DURATION = Pattern.compile("([0-9.]+) ?(ns|us|ms|s|m|min|h|d)");
    private static final Pattern AMOUNT = Pattern.compile("([0-9.]+) ?([A-Za-z][A-Za-z0-9]*)?");
    private static final Map<String, Integer> PPM = Map.of("%", -4, "bp", -2, "bps", -2, "ppm", 0);
    private static final Map<String, Long> NS = Map.of(
            "ns", 1L,
            "us", TimeUnit.MICROSECONDS.toNanos(1),
            "ms", TimeUnit.MILLISECONDS.toNanos(1),
            "s", TimeUnit.SECONDS.toNanos(1),
            "m", TimeUnit.MINUTES.toNanos(1),
            "min", TimeUnit.MINUTES.toNanos(1),
            "h", TimeUnit.HOURS.toNanos(1),
            "d", TimeUnit.DAYS.toNanos(1));

    private OptionText() {}

    /** A time, in nanoseconds since 1970: 2024-08-08, 2024-08-08T07:35, 2024-08, with or without a zone. */
    static long moment(String text) {
        return TimeRange.parseNs(text);
    }

    /** Two comma-separated values; a single value stands for both. */
    private static List<String> two(String text) {
        final String[] both = text.split(",", -1);
        if (both.length > 2) {
            throw new IllegalArgumentException(
                    "'" + text + "' has more than two values: give one, or two separated by a comma");
        }
        return List.of(both[0].strip(), both[both.length - 1].strip());
    }

    /** Rates in parts per million: 0.02%, 2bp or 200ppm. */
    static List<Long> parts(String text) {
        final List<Long> parts = new ArrayList<>();
        for (final String each : two(text)) {
            final Matcher part = PART.matcher(each);
            final long ppm =
                    part.matches() ? signed(part.group(1), PPM.getOrDefault(part.group(2), 0)) : Decimals.INVALID;
            if (ppm == Decimals.INVALID) {
                throw new IllegalArgumentException(
                        "'" + each + "' is not a valid rate: use 0.02% or 2bp, negative for a rebate");
            }
            parts.add(ppm);
        }
        return parts;
    }

    /** A funding rate in parts per billion. */
    static long fundingPpb(String text) {
        final Matcher part = PART.matcher(text.strip());
        final long ppb =
                part.matches() ? signed(part.group(1), PPM.getOrDefault(part.group(2), 0) - 3) : Decimals.INVALID;
        if (ppb == Decimals.INVALID || Math.abs(ppb) > MAX_FUNDING_PPB) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid funding rate: use 0.01% or 1bp, up to 10%, negative if shorts pay");
        }
        return ppb;
    }

    private static long signed(String text, int exponent) {
        final boolean isNegative = text.startsWith("-");
        final long size = Decimals.parse(isNegative || text.startsWith("+") ? text.substring(1) : text, exponent);
        return isNegative && size != Decimals.INVALID ? -size : size;
    }

    /** One duration in nanoseconds. */
    static long duration(String text) {
        if (text.contains(",")) {
            throw new IllegalArgumentException("'" + text + "' must be a single duration, such as 12h or 30d");
        }
        return durations(text).getFirst();
    }

    /** Durations in nanoseconds: 5ms or 0.1s. */
    static List<Long> durations(String text) {
        final List<Long> durations = new ArrayList<>();
        for (final String each : two(text)) {
            final Matcher duration = DURATION.matcher(each);
            final long billionths = duration.matches() ? Decimals.parse(duration.group(1), -9) : Decimals.INVALID;
            if (billionths == Decimals.INVALID) {
                throw new IllegalArgumentException("'" + each
                        + "' is not a valid duration: use a number and a unit, such as 5ms, 0.1s, 12h or 30d");
            }
            durations.add(Math.round(billionths / 1e9 * NS.getOrDefault(duration.group(2), 1L)));
        }
        return durations;
    }

    /**
     * Amounts by asset, in 10^-8: 10000, or 10000 USDT, 0.5 BTC.
     *
     * @param usual the asset of an amount that names none
     */
    static Map<String, Long> amounts(String text, String usual) {
        final Map<String, Long> amounts = new LinkedHashMap<>();
        for (final String each : text.split(",", -1)) {
            final Matcher amount = AMOUNT.matcher(each.strip());
            final long units = amount.matches() ? Decimals.parse(amount.group(1), UNITS) : Decimals.INVALID;
            final String asset = amount.matches() && amount.group(2) != null ? amount.group(2) : usual;
            if (units == Decimals.INVALID || amounts.put(asset.toUpperCase(Locale.ROOT), units) != null) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a valid amount: use 10000, or \"10000 USDT, 0.5 BTC\"");
            }
        }
        return amounts;
    }
}
