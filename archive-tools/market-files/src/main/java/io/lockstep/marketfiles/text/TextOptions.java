package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.Market;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What somebody says about tables, where they do not tell it themselves. All but the time zone is found out if it is null.
 *
 * @param columns by name, or by number from 1
 * @param zone of times that do not say theirs
 * @param interval how long a candle is
 * @param hasDecimalComma 1.234,5 and not 1,234.5
 * @param isSorted whether a large file is sorted even if it begins in order
 */
public record TextOptions(
        @Nullable String symbol,
        @Nullable Market market,
        @Nullable TableKind kind,
        Map<Column, String> columns,
        ZoneId zone,
        @Nullable DateOrder dateOrder,
        @Nullable Duration interval,
        @Nullable Boolean hasDecimalComma,
        boolean isSorted) {
    /** Nothing but that times are in UTC. */
    public static final TextOptions NONE =
            new TextOptions(null, null, null, Map.of(), ZoneOffset.UTC, null, null, null, false);

    public TextOptions {
        final Map<Column, String> copy = new EnumMap<>(Column.class);
        copy.putAll(columns);
        columns = copy;
    }

    public TextOptions withMarket(Market newMarket) {
        return new TextOptions(symbol, newMarket, kind, columns, zone, dateOrder, interval, hasDecimalComma, isSorted);
    }

    TextOptions withZone(ZoneId newZone) {
        return new TextOptions(symbol, market, kind, columns, newZone, dateOrder, interval, hasDecimalComma, isSorted);
    }

    public TextOptions withInterval(@Nullable Duration newInterval) {
        return new TextOptions(symbol, market, kind, columns, zone, dateOrder, newInterval, hasDecimalComma, isSorted);
    }

    public TextOptions withSymbol(@Nullable String newSymbol) {
        return new TextOptions(newSymbol, market, kind, columns, zone, dateOrder, interval, hasDecimalComma, isSorted);
    }
}
