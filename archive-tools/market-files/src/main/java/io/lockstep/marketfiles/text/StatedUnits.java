package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.SourceInstrument;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The units that a table states in its header or beside its values. */
final class StatedUnits {
    static final int PERCENT_DIGITS = 2;

    private static final int BASIS_POINT_DIGITS = 4;
    private static final Pattern ZONE =
            Pattern.compile("(?i)(?:UTC|GMT) ?([+-])(0?\\d|1[0-4])(?::?([0-5]\\d))?(?!\\d)");
    private static final Pattern INTERVAL =
            Pattern.compile("(?i)(\\d{1,4})(?:\\.0*)? ?(?:(h|hrs?|hours?)|(m|mins?|minutes?))?");
    private static final Pattern BRACKETED = Pattern.compile(".*[(\\[](\\w+)[)\\]]");
    private static final int MAX_HOURS = 24;

    private StatedUnits() {}

    /** The offset in a name such as "Time(UTC+8)"; otherwise UTC. */
    static ZoneOffset zone(Columns columns) {
        final Matcher zone = ZONE.matcher(Texts.plain(columns.name(columns.ofTime())));
        if (!zone.find()) {
            return ZoneOffset.UTC;
        }
        final int sign = zone.group(1).equals("-") ? -1 : 1;
        return ZoneOffset.ofHoursMinutes(
                sign * Integer.parseInt(zone.group(2)),
                sign * Integer.parseInt(Objects.requireNonNullElse(zone.group(3), "0")));
    }

    /** By how many decimal places the header's unit shifts a funding rate. */
    static int rateDigits(Columns columns) {
        final String name = Texts.plain(columns.name(Column.FUNDING_RATE));
        return name.matches("(?i).*(%|pct|percent).*")
                ? PERCENT_DIGITS
                : name.matches("(?i).*(bps?\\b|basis.?point).*") ? BASIS_POINT_DIGITS : 0;
    }

    static boolean isRateAnnual(Columns columns) {
        return columns.name(Column.FUNDING_RATE).matches("(?i).*(annual|(?<![a-z])ap[ry]\\b).*");
    }

    /** The position of a field's closing percent sign, or else the field's end. */
    static int endOfRate(Rows rows, int place) {
        int last = rows.end(place) - 1;
        while (last > rows.begin(place) && rows.bytes()[last] == ' ') {
            last--;
        }
        return last > rows.begin(place) && rows.bytes()[last] == '%' ? last : rows.end(place);
    }

    /** Parses 8, 8h and Bybit's 480, which is in minutes; 0 for any other text. */
    static long intervalNs(String text) {
        final Matcher interval = INTERVAL.matcher(text);
        if (!interval.matches()) {
            return 0;
        }
        final int count = Integer.parseInt(interval.group(1));
        final boolean isMinutes = interval.group(3) != null || (interval.group(2) == null && count > MAX_HOURS);
        return (isMinutes ? TimeUnit.MINUTES : TimeUnit.HOURS).toNanos(count);
    }

    /** Null unless the quantities are in another unit than the base asset, and cannot be converted. */
    static @Nullable String quantityWarning(Layout layout, boolean countsContracts, SourceInstrument instrument) {
        if (layout.kind() == TableKind.FUNDING
                || layout.kind() == TableKind.MARKS
                || layout.columns().has(Column.CONTRACT_VOLUME)) {
            return null;
        }
        final String name = layout.columns().name(layout.kind() == TableKind.CANDLES ? Column.VOLUME : Column.QUANTITY);
        final Matcher bracketed = BRACKETED.matcher(name);
        final String unit = bracketed.matches() ? bracketed.group(1).toUpperCase(Locale.ROOT) : "?";
        if (unit.equals(instrument.spec().quoteAsset())) {
            return "the column " + name
                    + " is in the quote asset, but is read as amounts of the base asset. Divide it by the price";
        }
        return unit.matches("CONT(RACTS?)?")
                        || (countsContracts && !unit.equals(instrument.spec().baseAsset()))
                ? "this market counts contracts, but its quantities are read as amounts of the base asset. Unless they have been"
                        + " converted, multiply them by the contract size"
                : null;
    }
}
