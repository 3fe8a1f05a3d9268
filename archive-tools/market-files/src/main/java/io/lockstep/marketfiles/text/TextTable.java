package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import io.lockstep.marketfiles.order.OrderedSource;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A text file with a table that is understood. */
public final class TextTable implements MarketFile {

    private final TextFile file;
    private final TextOptions options;
    private final Layout layout;
    private final List<SourceInstrument> instruments;

    private final TableInstruments stated;

    private final @Nullable String ownSymbol;
    /** Empty if {@link FeatherCandles} cannot read the file in these units. */
    private final Map<SourceInstrument, Optional<FeatherBatches>> batches = new ConcurrentHashMap<>();

    private TextTable(TextFile file, Layout layout, TextOptions options) throws IOException {
        this.file = file;
        this.options = options;
        stated = new TableInstruments(file, layout, options);
        final List<SourceInstrument> all = stated.all();
        ownSymbol = all.size() == 1 && stated.areNamed() ? all.getFirst().symbol() : null;
        instruments = options.symbol() == null ? all : select(options.symbol(), all, file);
        this.layout =
                instruments.stream().allMatch(each -> each.market() == Market.SPOT) ? layout.withoutSideData() : layout;
    }

    /** The option names a table's only instrument, and selects among several. */
    private static List<SourceInstrument> select(String symbol, List<SourceInstrument> all, TextFile file)
            throws MarketFileException {
        final StatedName name = StatedName.of(symbol);
        final SourceInstrument first = all.getFirst();
        final SourceInstrument wanted = new SourceInstrument(
                name.symbol(),
                name.market(),
                first.priceExponent(),
                first.quantityExponent(),
                new SourceListing(name.exchange(), name.quoteAsset(), 0, 0));
        if (all.size() == 1) {
            return List.of(first.symbol().equals(wanted.symbol()) ? first.with(wanted) : wanted.with(first));
        }
        final List<SourceInstrument> selected =
                all.stream().filter(wanted::isSame).toList();
        if (selected.isEmpty()) {
            throw noData(
                    symbol,
                    all.stream()
                            .map(each -> each.exchange().isEmpty()
                                    ? each.symbol()
                                    : each.name().qualified())
                            .toList(),
                    file);
        }
        return selected;
    }

    /**
     * The table in a file, or one for each ticker if the file has several side by side.
     *
     * @throws IOException if the file cannot be read, or its layout is unknown or ambiguous
     */
    public static List<TextTable> find(TextFile file, TextOptions options) throws IOException {
        final List<Layout> layouts = new LayoutFinder(file, options).find();
        final ZoneOffset zone = StatedUnits.zone(layouts.getFirst().columns());
        if (options.zone().equals(ZoneOffset.UTC) && !zone.equals(ZoneOffset.UTC)) {
            return find(file, options.withZone(zone));
        }
        final List<TextTable> tables = new ArrayList<>();
        for (final Layout layout : layouts) {
            tables.add(new TextTable(file, layout, options));
        }
        if (tables.size() > 1 && options.symbol() != null) {
            final List<String> tickers = tables.stream()
                    .map(table -> String.valueOf(table.ownSymbol))
                    .toList();
            return List.of(tables.get(indexOf(options.symbol(), tickers, file)));
        }
        return tables;
    }

    /** Whether a file has a known layout; its rows are not checked. */
    public static boolean isTable(TextFile file) {
        try {
            return !new LayoutFinder(file, TextOptions.NONE).find().isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether Freqtrade would give a market data file this name. */
    public static boolean isFreqtradeName(String name) {
        return FileNames.isFreqtrade(name);
    }

    /** The symbol in a file name of Freqtrade; null for any other name. */
    public static @Nullable String freqtradeSymbol(String name) {
        return FileNames.isFreqtrade(name) ? FileNames.pair(name) : null;
    }

    private static int indexOf(String symbol, List<String> symbols, TextFile file) throws MarketFileException {
        final int index = symbols.indexOf(FileNames.joined(symbol));
        if (index < 0) {
            throw noData(symbol, symbols, file);
        }
        return index;
    }

    private static MarketFileException noData(String symbol, List<String> symbols, TextFile file) {
        return new MarketFileException(
                file, "no data for " + symbol + ": set --symbol to one of " + String.join(", ", symbols));
    }

    /** As instruments are called here, however people write it: btc-usdt is BTCUSDT. */
    public static String symbol(String text) {
        return FileNames.joined(text);
    }

    /** The only one that its rows or its name tell, whatever it is taken for; null where they tell none, or several. */
    public @Nullable String ownSymbol() {
        return ownSymbol;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public long firstTimeNs() {
        // A payment or a mark price can precede the first row's time by less than a candle.
        final long earlierNs = layout.side().equals(SideData.NONE) ? 0 : TimeUnit.DAYS.toNanos(1);
        return layout.times().isAscending() && layout.times().firstNs() != TimeText.NONE
                ? layout.times().firstNs() - earlierNs
                : Long.MIN_VALUE;
    }

    @Override
    public List<String> description() {
        final List<String> lines = new ArrayList<>();
        final Columns columns = layout.columns();
        lines.add(layout.kind() + ", " + format());
        if (layout.hints().origin() != null) {
            lines.add("no header; column order as in " + layout.hints().origin());
        }
        lines.add("columns: " + columns.meanings(layout::uses));
        if (!unusedColumns().isEmpty()) {
            lines.add("columns that are not used: " + String.join(", ", unusedColumns()));
        }
        lines.add("the time " + layout.times().firstText() + " is "
                + EventText.time(layout.times().firstNs()));
        if (layout.intervalNs() > 0 && !columns.hasBothCandleTimes()) {
            lines.add("interval "
                    + (layout.months() == null ? EventText.length(layout.intervalNs()) : "in calendar months")
                    + "; the time is the candle's " + (columns.has(Column.CLOSE_TIME) ? "close" : "open"));
        }
        lines.add(layout.spelling().hasDecimalComma() ? "decimal commas" : "decimal points");
        return lines;
    }

    @Override
    public List<String> unusedColumns() {
        return layout.columns().unused(layout::uses);
    }

    private String format() {
        if (file.format() != Format.CSV) {
            return file.format().toString();
        }
        final String separator = switch (layout.separator()) {
            case ',' -> "commas";
            case ';' -> "semicolons";
            case '\t' -> "tabs";
            default -> "vertical bars";
        };
        return "columns separated by " + separator + ", rows from line " + layout.firstLine();
    }

    @Override
    public EventSource open(List<SourceInstrument> all, List<Integer> numbers) throws IOException {
        final Optional<FeatherBatches> regular = regularBatches(all.get(numbers.getFirst()));
        if (regular.isPresent()) {
            return new FeatherCandles(regular.get(), layout.intervalNs(), all, numbers.getFirst());
        }
        final TextSource source = new TextSource(
                file,
                layout,
                options,
                all,
                stated.column(instruments, numbers),
                StatedUnits.quantityWarning(layout, stated.countsContracts(), instruments.getFirst()));
        final EventSource ordered = new OrderedSource(source, source::place, options.isSorted());
        return layout.side().hasPayments() ? stated.withPayments(ordered, instruments, numbers) : ordered;
    }

    private Optional<FeatherBatches> regularBatches(SourceInstrument terms) {
        final boolean mayBeRegular = file.format() == Format.FEATHER
                && layout.kind() == TableKind.CANDLES
                && layout.side().equals(SideData.NONE)
                && layout.months() == null
                && options.columns().isEmpty();
        return mayBeRegular
                ? batches.computeIfAbsent(
                        terms,
                        _ -> FeatherBatches.read(
                                file.path(), terms, layout.times().grid()))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
