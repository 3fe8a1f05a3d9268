package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.packed.PackedFile;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One kind of data of one instrument at one venue.
 *
 * @param venue a lower-case name; imported data may name any venue
 * @param interval set for candles and mark prices only
 */
public record Series(
        String venue,
        Symbol symbol,
        DataKind kind,
        @Nullable Interval interval) {
    private static final Pattern VENUE = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");
    private static final long MINUTE_MS = 60_000;

    public Series {
        symbol = new Symbol(symbol.name(), symbol.market());
        if (!VENUE.matcher(venue).matches()) {
            throw new IllegalArgumentException(
                    "'" + venue + "' is not a venue name: use up to 40 lower-case letters, digits and dashes");
        }
        if (symbol.market() != Market.SPOT && symbol.market() != Market.LINEAR) {
            throw new IllegalArgumentException(
                    symbol.market() == Market.INVERSE
                            ? symbol + " is an inverse contract, but the cache holds only spot and linear markets"
                            : "the market of " + symbol + " is unknown: add --market spot or --market linear");
        }
        if (kind.isOfPerpetuals() && symbol.market() == Market.SPOT) {
            throw new IllegalArgumentException(
                    symbol + " has no " + (kind == DataKind.MARKS ? "mark prices" : "funding rates")
                            + ": use the perpetual, " + new Symbol(symbol.name(), Market.LINEAR));
        }
        if (kind.hasInterval() != (interval != null)) {
            throw new IllegalArgumentException("candles need an interval, and other data has none");
        }
    }

    public static Series candles(String venue, Symbol symbol, Interval interval) {
        return new Series(venue, symbol, DataKind.CANDLES, interval);
    }

    /** The series stored in a folder below the cache's root; null if the folder is not one of the cache's. */
    static @Nullable Series ofFolder(Path relative) {
        try {
            final String[] last = relative.getName(3).toString().split("-", 2);
            final Market market = Market.valueOf(relative.getName(1).toString().toUpperCase(Locale.ROOT));
            final Series series = new Series(
                    relative.getName(0).toString(),
                    new Symbol(relative.getName(2).toString(), market),
                    DataKind.parse(last[0]),
                    last.length == 2 ? Interval.parse(last[1]) : null);
            return series.folder().equals(relative) ? series : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    Path folder() {
        return Path.of(venue, market(), symbol.name(), interval == null ? kind.toString() : kind + "-" + interval);
    }

    /** {@code spot} or {@code linear}. */
    public String market() {
        return symbol.market().name().toLowerCase(Locale.ROOT);
    }

    public boolean isSpot() {
        return symbol.market() == Market.SPOT;
    }

    /** The length of a candle; 1 for other data. */
    public long stepMs() {
        return interval == null ? 1 : interval.ms();
    }

    /** Shortens the end of a period to a whole candle, and extends its start to one. */
    public TimeRange aligned(TimeRange period) {
        return interval == null
                ? period
                : new TimeRange(interval.floor(period.fromMs()), interval.floor(period.toMs()));
    }

    private boolean hasDailyFiles() {
        return kind != DataKind.FUNDING && stepMs() < MINUTE_MS;
    }

    /** The period of the file that holds a time. */
    public TimeRange partition(long timeMs) {
        return hasDailyFiles() ? TimeRange.day(timeMs) : TimeRange.month(timeMs);
    }

    String fileName(TimeRange partition) {
        final LocalDate date = TimeRange.date(partition.fromMs());
        return (hasDailyFiles() ? date : YearMonth.from(date)) + PackedFile.SUFFIX;
    }

    /** The time under which an event is filed: for a candle, its open time. */
    static long timeMs(MarketEvent event) {
        return Math.floorDiv(event.kind() == MarketEvent.Kind.CANDLE ? event.openTimeNs() : event.timeNs(), 1_000_000);
    }

    /** The command that adds a period to this series. */
    public String downloadCommand(TimeRange period) {
        return "lockstep data download --venue " + venue + " --symbols " + symbol
                + (kind == DataKind.CANDLES ? "" : " --kind " + kind)
                + (interval == null ? "" : " --interval " + interval)
                + " --from " + TimeRange.text(period.fromMs()) + " --to " + TimeRange.text(period.toMs());
    }

    /** The kind with its interval, as in "1h candles". */
    public String content() {
        return interval == null ? kind.toString() : interval + " " + kind;
    }

    @Override
    public String toString() {
        return venue + " " + symbol + " " + content();
    }
}
