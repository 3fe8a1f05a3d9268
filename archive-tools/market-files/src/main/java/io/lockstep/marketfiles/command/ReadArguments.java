package io.lockstep.marketfiles.command;

import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.text.Column;
import io.lockstep.marketfiles.text.DateOrder;
import io.lockstep.marketfiles.text.TableKind;
import io.lockstep.marketfiles.text.TextOptions;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The reading options that {@code data} and {@code backtest} share. */
public final class ReadArguments {

    @Option(
            names = "--market",
            paramLabel = "MARKET",
            converter = MarketConverter.class,
            description =
                    "Market of the data: spot, linear (also usdm, perpetual) or inverse (also coinm) (default: from the file or folder name).")
    private @Nullable Market market;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            converter = Converters.OfKind.class,
            description = "Kind of data: candles, quotes, trades, depth, marks or funding (default: from the columns).")
    private @Nullable TableKind kind;

    @Option(
            names = "--columns",
            paramLabel = "MEANING=NAME",
            split = ",",
            converter = {Converters.OfColumn.class, TextConverter.class},
            description = "Assigns columns by name or by position from 1, for example time=Date,close=Last.")
    private Map<Column, String> columns = new EnumMap<>(Column.class);

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            converter = Converters.OfZone.class,
            description =
                    "Time zone of timestamps in the files that have no offset, for example Europe/Berlin (default: UTC).")
    private ZoneId zone = ZoneOffset.UTC;

    @Option(
            names = "--dates",
            paramLabel = "ORDER",
            converter = Converters.OfDateOrder.class,
            description = "Order of ambiguous dates: d/m/y or m/d/y.")
    private @Nullable DateOrder dateOrder;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            converter = Converters.OfInterval.class,
            description =
                    "Candle interval of the files, for example 30s, 1m, 4h or 1d (default: the step between rows).")
    private @Nullable Duration interval;

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            converter = Converters.OfDecimal.class,
            description = "Decimal mark of ambiguous numbers: point or comma.")
    private @Nullable Character decimalMark;

    @Option(
            names = "--sort",
            description =
                    "Sort each file completely; needed for large files that are out of order after their first rows.")
    private boolean isSorted;

    /** Converts the value of {@code --market}. */
    public static final class MarketConverter implements picocli.CommandLine.ITypeConverter<Market> {
        @Override
        public Market convert(String text) {
            return switch (text.strip().toLowerCase(Locale.ROOT)) {
                case "usdm", "usd-m", "perp", "perpetual", "futures" -> Market.LINEAR;
                case "coinm", "coin-m" -> Market.INVERSE;
                default -> Converters.find(new Market[] {Market.SPOT, Market.LINEAR, Market.INVERSE}, text);
            };
        }
    }

    /** A text as it is. */
    static final class TextConverter implements picocli.CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return text;
        }
    }

    /** The options, without a symbol. */
    public TextOptions options() {
        final Boolean hasDecimalComma = decimalMark == null ? null : decimalMark == ',';
        return new TextOptions(null, market, kind, columns, zone, dateOrder, interval, hasDecimalComma, isSorted);
    }
}
