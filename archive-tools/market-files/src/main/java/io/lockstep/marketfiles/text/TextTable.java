package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.order.OrderedSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A text file with a table that is understood. */
public final class TextTable implements MarketFile {
    private static final int NOWHERE = -1;

    private final TextFile file;
    private final TextOptions options;
    private final Layout layout;
    private final List<SourceInstrument> instruments;

    /** Negative where all rows are of one instrument. */
    private final int symbolPlace;

    private final @Nullable String ownSymbol;
    /** Empty if {@link FeatherCandles} cannot read the file in these units. */
    private final Map<SourceInstrument, Optional<FeatherBatches>> batches = new ConcurrentHashMap<>();

    private TextTable(
            TextFile file,
            TextOptions options,
            Layout layout,
            List<String> symbols,
            int symbolPlace,
            @Nullable String ownSymbol) {
        this.file = file;
        this.options = options;
        this.layout = layout;
        this.symbolPlace = symbolPlace;
        this.ownSymbol = ownSymbol;
        this.instruments = symbols.stream().map(this::instrument).toList();
    }

    /**
     * The table in a file, or one for each ticker if the file has several side by side.
     *
     * @throws IOException if the file cannot be read, or its layout is unknown or ambiguous
     */
    public static List<TextTable> find(TextFile file, TextOptions options) throws IOException {
        final List<Layout> layouts = new LayoutFinder(file, options).find();
        final List<TextTable> tables = new ArrayList<>();
        for (final Layout layout : layouts) {
            tables.add(of(file, layout, options));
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
            throw new MarketFileException(
                    file, "no data for " + symbol + ": set --symbol to one of " + String.join(", ", symbols));
        }
        return index;
    }

    private static TextTable of(TextFile file, Layout layout, TextOptions options) throws IOException {
        final String ticker = layout.hints().ticker();
        final Set<String> inRows = ticker == null ? symbols(file, layout) : Set.of(FileNames.joined(ticker));
        if (inRows.size() <= 1) {
            final String own = inRows.isEmpty()
                    ? FileNames.pair(file.name())
                    : inRows.iterator().next();
            final String only = own == null ? FileNames.symbol(file.name()) : own;
            final String symbol = options.symbol() == null ? only : FileNames.joined(options.symbol());
            return new TextTable(file, options, layout, List.of(symbol), NOWHERE, own);
        }
        final List<String> all = List.copyOf(inRows);
        final List<String> symbols =
                options.symbol() == null ? all : List.of(all.get(indexOf(options.symbol(), all, file)));
        return new TextTable(file, options, layout, symbols, layout.columns().place(Column.SYMBOL), null);
    }

    /** As instruments are called here, however people write it: btc-usdt is BTCUSDT. */
    public static String symbol(String text) {
        return FileNames.joined(text);
    }

    /** The only one that its rows or its name tell, whatever it is taken for; null where they tell none, or several. */
    public @Nullable String ownSymbol() {
        return ownSymbol;
    }

    private static Set<String> symbols(TextFile file, Layout layout) throws IOException {
        final Set<String> symbols = new LinkedHashSet<>();
        final int place = layout.columns().place(Column.SYMBOL);
        if (place < 0) {
            return symbols;
        }
        final int time = layout.columns().place(layout.columns().ofTime());
        final SymbolColumn column = new SymbolColumn(place, symbol -> symbols.add(symbol) ? 1 : 0);
        try (Rows rows = new Rows(file, layout.separator())) {
            while (rows.next()) {
                if (rows.line() >= layout.firstLine()
                        && place < rows.count()
                        && !rows.isEmpty()
                        && hasDigit(rows, time)) {
                    column.number(rows);
                }
            }
        }
        symbols.remove("");
        return symbols;
    }

    /** A repeated header or a total has no digit in its time column, and no symbol. */
    private static boolean hasDigit(Rows rows, int place) {
        if (place >= rows.count()) {
            return false;
        }
        for (int at = rows.begin(place); at < rows.end(place); at++) {
            if (Character.isDigit(rows.bytes()[at])) {
                return true;
            }
        }
        return false;
    }

    private Market market(String symbol) {
        if (options.market() != null) {
            return options.market();
        }
        final Market named = FileNames.market(file, symbol, layout.kind());
        return named == Market.UNKNOWN ? FileNames.marketOfTardis(layout.hints().exchange()) : named;
    }

    private SourceInstrument instrument(String symbol) {
        return new SourceInstrument(
                symbol,
                market(symbol),
                layout.exponents().ofPrices(),
                layout.exponents().ofQuantities());
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public long firstTimeNs() {
        return layout.times().isAscending() ? layout.times().firstNs() : Long.MIN_VALUE;
    }

    @Override
    public List<String> description() {
        final List<String> lines = new ArrayList<>();
        final Columns columns = layout.columns();
        lines.add(layout.kind() + ", " + format());
        if (layout.hints().origin() != null) {
            lines.add("no header; column order as in " + layout.hints().origin());
        }
        lines.add("columns: " + columns.meanings(layout.kind()));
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
        final SymbolColumn symbols = new SymbolColumn(symbolPlace, symbol -> number(symbol, numbers));
        final TextSource source = new TextSource(file, layout, options, all, symbols);
        return new OrderedSource(source, source::place, options.isSorted());
    }

    private Optional<FeatherBatches> regularBatches(SourceInstrument terms) {
        final boolean mayBeRegular = file.format() == Format.FEATHER
                && layout.kind() == TableKind.CANDLES
                && layout.months() == null
                && options.columns().isEmpty();
        return mayBeRegular
                ? batches.computeIfAbsent(terms, _ -> FeatherBatches.read(file.path(), terms))
                : Optional.empty();
    }

    /** Negative for a symbol that nobody asked for. */
    private int number(String symbol, List<Integer> numbers) {
        for (int i = 0; i < numbers.size(); i++) {
            if (symbolPlace < 0 || instruments.get(i).symbol().equals(symbol)) {
                return numbers.get(i);
            }
        }
        return NOWHERE;
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
