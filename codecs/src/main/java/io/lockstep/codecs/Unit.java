package io.lockstep.codecs;

import io.lockstep.codecs.venue.QuantityUnit;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The unit of a strategy parameter or a risk limit. It converts between the engine's whole numbers and the text that users type
 * and read, such as {@code 500ms}, {@code 0.1%} or {@code 0.01 BTC}. Conversions are exact: a value that would have to be rounded
 * is rejected.
 *
 * @param exponent one engine unit is 10^exponent of {@code symbol}
 * @param symbol the unit of a number that is written without one; empty for a count, or if the asset is not known
 */
public record Unit(Kind kind, int exponent, String symbol) {
    /** A duration; a number without a unit is in nanoseconds. */
    public static final Unit NANOSECONDS = new Unit(Kind.DURATION, 0, "ns");
    /** A duration; a number without a unit is in milliseconds. */
    public static final Unit MILLISECONDS = new Unit(Kind.DURATION, -6, "ms");
    /** A duration; a number without a unit is in seconds. */
    public static final Unit SECONDS = new Unit(Kind.DURATION, -9, "s");
    /** A ratio in parts per million. */
    public static final Unit PPM = new Unit(Kind.RATIO, 0, "ppm");

    /** Ends the engine's name of a parameter that is a plain decimal, counted in 10^-8. Users neither type nor see it. */
    public static final String DECIMAL_SUFFIX = ":dec";

    private static final int MONEY_EXPONENT = -8;
    private static final int MAX_SHOWN_LENGTH = 40;
    private static final Pattern VALUE =
            Pattern.compile("(-?(?:[0-9]{1,40}\\.?[0-9]{0,40}|\\.[0-9]{1,40})) {0,3}([^ .,].{0,60})?");
    private static final Map<String, Integer> RATIO_EXPONENTS = Map.of("%", -2, "bp", -4, "ppm", -6, "ppb", -9);

    /** What is measured. */
    public enum Kind {
        AMOUNT,
        DURATION,
        RATIO,
        COUNT,
        DECIMAL
    }

    /** A unit of time: its symbol, and a pattern of all accepted spellings. */
    private record TimeScale(String symbol, String spellings, long nanos) {}

    private static final List<TimeScale> TIME_SCALES = List.of(
            new TimeScale("d", "d|days?", 86_400_000_000_000L),
            new TimeScale("h", "h|hours?", 3_600_000_000_000L),
            new TimeScale("min", "m|min|minutes?", 60_000_000_000L),
            new TimeScale("s", "s|seconds?", 1_000_000_000L),
            new TimeScale("ms", "ms|millis?|milliseconds?", 1_000_000L),
            new TimeScale("us", "us|µs|micros?|microseconds?", 1_000L),
            new TimeScale("ns", "ns|nanos?|nanoseconds?", 1L));

    /** A quantity of an asset, or a price, counted in steps of 10^exponent. */
    public static Unit amount(int exponent, String asset) {
        return new Unit(Kind.AMOUNT, exponent, asset);
    }

    /** An amount of an asset, counted in 10^-8. */
    public static Unit money(String asset) {
        return amount(MONEY_EXPONENT, asset);
    }

    /**
     * The unit that a name ends with, in either style: {@code cooldownNs} or {@code WINDOW_NS}.
     *
     * @param lots the unit of names that end with Lots
     * @param moneyAsset the asset of names that end with Units
     */
    public static Unit of(String name, Unit lots, String moneyAsset) {
        if (name.endsWith(DECIMAL_SUFFIX)) {
            return new Unit(Kind.DECIMAL, MONEY_EXPONENT, "");
        } else if (endsWith(name, "Lots")) {
            return lots;
        } else if (endsWith(name, "Units")) {
            return money(moneyAsset);
        } else if (endsWith(name, "Ns")) {
            return NANOSECONDS;
        }
        for (final String ratio : List.of("Bp", "Ppm", "Ppb")) {
            if (endsWith(name, ratio) || name.equalsIgnoreCase(ratio)) {
                return new Unit(Kind.RATIO, 0, ratio.toLowerCase(Locale.ROOT));
            }
        }
        return new Unit(Kind.COUNT, 0, "");
    }

    /** The unit that a name ends with, where no instrument is involved. */
    public static Unit of(String name) {
        return of(name, amount(0, "lots"), "");
    }

    /** A parameter's name as users type it and see it. */
    public static String plainName(String name) {
        return name.endsWith(DECIMAL_SUFFIX) ? name.substring(0, name.length() - DECIMAL_SUFFIX.length()) : name;
    }

    private static boolean endsWith(String name, String suffix) {
        return name.endsWith(suffix) || name.endsWith("_" + suffix.toUpperCase(Locale.ROOT));
    }

    /**
     * Converts text, with or without a unit, to the engine's whole number.
     *
     * @param name of the value, for the error message
     * @throws IllegalArgumentException with the value, the rule that it breaks, and an example
     */
    public long parse(String name, String text) {
        final Matcher written = VALUE.matcher(text);
        final Optional<BigDecimal> factor = written.matches() ? factor(written.group(2)) : Optional.empty();
        if (factor.isEmpty()) {
            throw invalid(name, "must be " + description(), text);
        }
        final BigDecimal value = new BigDecimal(written.group(1)).multiply(factor.get());
        if (value.stripTrailingZeros().scale() > 0) {
            throw invalid(name, "must be a multiple of " + format(1), text);
        } else if (value.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw invalid(name, "must be at most " + format(Long.MAX_VALUE), text);
        }
        return value.longValueExact();
    }

    /** As {@link #parse(String, String)}, for a value that must lie within bounds. */
    public long parse(String name, String text, long min, long max) {
        final long value = parse(name, text);
        if (value < min) {
            throw invalid(name, min == 1 ? "must be positive" : "must be at least " + format(min), text);
        } else if (value > max) {
            throw invalid(name, "must be at most " + format(max), text);
        }
        return value;
    }

    /** Engine units per written unit; empty if the written unit measures something else. */
    private Optional<BigDecimal> factor(@Nullable String written) {
        if (written == null || (kind == Kind.AMOUNT && isSymbol(written))) {
            return Optional.of(BigDecimal.ONE.scaleByPowerOfTen(-exponent));
        }
        return switch (kind) {
            case DURATION ->
                TIME_SCALES.stream()
                        .filter(scale -> written.matches(scale.spellings()))
                        .findFirst()
                        .map(scale -> BigDecimal.valueOf(scale.nanos()));
            case RATIO ->
                Optional.ofNullable(RATIO_EXPONENTS.get(written))
                        .map(power ->
                                BigDecimal.ONE.scaleByPowerOfTen(power - RATIO_EXPONENTS.getOrDefault(symbol, 0)));
            case DECIMAL ->
                Optional.ofNullable(RATIO_EXPONENTS.get(written))
                        .map(power -> BigDecimal.ONE.scaleByPowerOfTen(power - exponent));
            case AMOUNT -> coinFactor(written);
            case COUNT -> Optional.empty();
        };
    }

    /** A quantity of contracts, or of an asset such as 1000SHIB, may also be written in coins. */
    private Optional<BigDecimal> coinFactor(String written) {
        final QuantityUnit unit = QuantityUnit.ofLabel(symbol);
        return written.equalsIgnoreCase(unit.coin())
                ? Optional.of(BigDecimal.ONE
                        .scaleByPowerOfTen(-exponent)
                        .divide(unit.coins(BigDecimal.ONE), MathContext.DECIMAL128))
                : Optional.empty();
    }

    /** The first word stands for a longer symbol, as in: contracts of 100 USD. */
    private boolean isSymbol(String written) {
        return written.equalsIgnoreCase(symbol) || symbol.startsWith(written.toLowerCase(Locale.ROOT) + " ");
    }

    private static IllegalArgumentException invalid(String name, String rule, String text) {
        final String shown = text.length() > MAX_SHOWN_LENGTH ? text.substring(0, MAX_SHOWN_LENGTH) + "…" : text;
        return new IllegalArgumentException(name + " " + rule + ", but is \"" + shown + '"');
    }

    /** What may be written, with examples. */
    public String description() {
        return switch (kind) {
            case AMOUNT -> symbol.isEmpty() ? "a plain decimal such as 0.5" : "an amount in " + symbol + " such as 0.5";
            case DURATION -> "a duration such as 500ms, 2s or 1min";
            case RATIO -> "a ratio such as 0.1%, 10bp or 1000ppm";
            case COUNT -> "a whole number";
            case DECIMAL -> "a number such as 2.5 or 10%";
        };
    }

    /** A warning if the text is a duration without a unit, because interfaces differ in the unit that they assume. */
    public Optional<String> warning(String name, String text) {
        final Matcher written = VALUE.matcher(text);
        final boolean isAmbiguous = kind == Kind.DURATION
                && written.matches()
                && written.group(2) == null
                && new BigDecimal(written.group(1)).signum() != 0;
        return isAmbiguous
                ? Optional.of(name + " has no unit, so " + text + " is read as " + text + " " + symbol
                        + ". Write the unit, as in 500ms or 2s.")
                : Optional.empty();
    }

    /** The value as a plain decimal in {@link #symbol}. */
    public String number(long value) {
        return Decimals.plain(value, exponent);
    }

    /** The exact value with its unit. {@link #parse} reads it back, whichever unit it assumes for plain numbers. */
    public String format(long value) {
        if (kind != Kind.DURATION) {
            return symbol.isEmpty() ? number(value) : number(value) + " " + symbol;
        }
        final TimeScale scale = TIME_SCALES.stream()
                .filter(each -> value == 0 ? each.symbol().equals("s") : value % each.nanos() == 0)
                .findFirst()
                .orElseThrow();
        return value / scale.nanos() + " " + scale.symbol();
    }
}
