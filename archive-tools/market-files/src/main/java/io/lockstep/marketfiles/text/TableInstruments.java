package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.FundingSchedule;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The instruments of a table, with everything that its rows, its name and its folders state about them. */
final class TableInstruments {
    private final TextFile file;
    private final Layout layout;
    private final Columns columns;
    private final TextOptions options;
    private final List<SourceInstrument> found = new ArrayList<>();
    private final List<FundingSchedule> schedules = new ArrayList<>();
    private final List<RateColumn> rates = new ArrayList<>();
    private final RowWarnings warnings;

    /** The symbol of rows without one; null if neither the header nor the file name has one. */
    private final @Nullable String commonSymbol;

    private boolean hasSymbolsInRows;
    private boolean countsContracts;

    TableInstruments(TextFile file, Layout layout, TextOptions options) throws IOException {
        this.file = file;
        this.layout = layout;
        this.options = options;
        warnings = new RowWarnings(file);
        columns = layout.hints().ticker() == null
                ? layout.columns()
                : layout.columns().without(Column.SYMBOL);
        commonSymbol = layout.hints().ticker() == null
                ? FileNames.pairSpelling(file.name())
                : layout.hints().ticker();
        if (columns.has(Column.SYMBOL) || columns.has(Column.EXCHANGE) || columns.has(Column.FUNDING_RATE)) {
            scan();
        }
        if (found.isEmpty()) {
            add("", "");
        }
        for (int i = 0; i < found.size(); i++) {
            for (final long timeNs : payments(i).keySet()) {
                schedules.get(i).add(timeNs, 0);
            }
        }
    }

    List<SourceInstrument> all() {
        final long contractUnits = found.size() == 1 ? layout.hints().contractUnits() : 0;
        return IntStream.range(0, found.size())
                .mapToObj(i -> found.get(i)
                        .listed(new SourceListing(
                                "", "", contractUnits, schedules.get(i).intervalNs())))
                .toList();
    }

    /** False if the symbol is merely the first word of the file name. */
    boolean areNamed() {
        return hasSymbolsInRows || commonSymbol != null;
    }

    /** Whether the market of any of them counts contracts. */
    boolean countsContracts() {
        return countsContracts;
    }

    /** Gives each row the number of its instrument among the wanted ones, or -1. */
    SymbolColumn column(List<SourceInstrument> wanted, List<Integer> numbers) {
        if (found.size() == 1) {
            return new SymbolColumn(-1, -1, (_, _) -> numbers.getFirst());
        }
        return column((exchange, symbol) -> {
            final int index = indexOf(describe(exchange, symbol), wanted);
            return index < 0 ? -1 : numbers.get(index);
        });
    }

    private NavigableMap<Long, Long> payments(int index) {
        return found.get(index).market() == Market.SPOT
                ? new TreeMap<>()
                : rates.get(index).payments();
    }

    /** Adds the payments that a column of rates gives for the wanted instruments. */
    EventSource withPayments(EventSource table, List<SourceInstrument> wanted, List<Integer> numbers) {
        final List<WithPayments.Payment> payments = new ArrayList<>();
        final List<String> remarks = warnings.lines();
        for (int i = 0; i < found.size(); i++) {
            final int index = found.size() == 1 ? 0 : indexOf(found.get(i), wanted);
            if (index < 0) {
                continue;
            }
            payments(i)
                    .forEach((timeNs, ratePpb) ->
                            payments.add(new WithPayments.Payment(timeNs, numbers.get(index), ratePpb)));
            final String column = file + ": " + columns.name(Column.FUNDING_RATE) + " of "
                    + wanted.get(index).symbol();
            doubts(rates.get(i)).forEach(each -> remarks.add(column + each));
        }
        return new WithPayments(table, payments, remarks);
    }

    /** Why the payments may be wrong. Each text follows the column's name. */
    private static List<String> doubts(RateColumn column) {
        final List<String> doubts = new ArrayList<>();
        final String reading = " is read as a payment every " + EventText.length(column.intervalNs());
        if (column.isIntervalAssumed()) {
            doubts.add(reading + ". For another interval, add a column funding_interval_hours");
        }
        column.shorterIntervalFromNs()
                .ifPresent(fromNs -> doubts.add(reading + ", but changes more often from " + EventText.time(fromNs)
                        + ", so payments may be missing. Add a separate file of payments"));
        if (column.changesAfterFundingTimes()) {
            doubts.add(" changes only after the funding times, so each rate is paid at the following one."
                    + " If the rates were merged from late times, round those times to the hour first");
        }
        return doubts;
    }

    private SymbolColumn column(ToIntBiFunction<String, String> numbers) {
        return new SymbolColumn(
                columns.place(Column.EXCHANGE),
                columns.place(Column.SYMBOL),
                (exchange, symbol) ->
                        symbol.isEmpty() && columns.has(Column.SYMBOL) ? -1 : numbers.applyAsInt(exchange, symbol));
    }

    private static int indexOf(SourceInstrument instrument, List<SourceInstrument> all) {
        return IntStream.range(0, all.size())
                .filter(i -> all.get(i).isSame(instrument))
                .findFirst()
                .orElse(-1);
    }

    private void scan() throws IOException {
        final SymbolColumn column = column(this::add);
        try (Rows rows = new Rows(file, layout.separator())) {
            final RowReader reader = new RowReader(rows, layout, options, warnings, 0);
            while (rows.next()) {
                if (rows.line() >= layout.firstLine() && column.isIn(rows) && !rows.isEmpty() && hasTime(rows)) {
                    final int index = column.number(rows);
                    if (index >= 0) {
                        reader.addPayment(schedules.get(index));
                    }
                    if (index >= 0 && layout.side().hasPayments()) {
                        reader.addRate(rates.get(index));
                    }
                }
            }
        }
    }

    /** A repeated header or a total has no digit in its time column, and no symbol. */
    private boolean hasTime(Rows rows) {
        final int place = columns.place(columns.ofTime());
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

    private int add(String exchangeId, String symbol) {
        hasSymbolsInRows |= !symbol.isEmpty();
        countsContracts |= FileNames.countsContracts(file, exchangeId, symbol);
        final SourceInstrument instrument = describe(exchangeId, symbol);
        final int index = indexOf(instrument, found);
        if (index >= 0) {
            found.set(index, found.get(index).with(instrument));
            return index;
        }
        found.add(instrument);
        schedules.add(new FundingSchedule());
        rates.add(new RateColumn());
        return found.size() - 1;
    }

    private SourceInstrument describe(String exchangeId, String symbol) {
        final StatedName name = StatedName.of(
                symbol.isEmpty() ? Objects.requireNonNullElse(commonSymbol, FileNames.symbol(file.name())) : symbol);
        final String tardisId = columns.has(Column.ARRIVAL_TIME) ? exchangeId : "";
        final String exchange = Stream.of(
                        DataExchanges.ofId(exchangeId),
                        tardisId.toLowerCase(Locale.ROOT),
                        name.exchange(),
                        DataExchanges.ofName(file.name()),
                        DataExchanges.ofPath(file.path()),
                        FileNames.isBinanceArchive(file.name()) ? "binance" : "")
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");

        final Market market = Stream.of(
                        Objects.requireNonNullElse(options.market(), name.market()),
                        FileNames.market(file, name.symbol(), layout.kind()),
                        FileNames.marketOfTardis(tardisId, name.symbol()))
                .filter(each -> each != Market.UNKNOWN)
                .findFirst()
                .orElse(Market.UNKNOWN);
        return new SourceInstrument(
                name.symbol(),
                market,
                layout.exponents().ofPrices(),
                layout.exponents().ofQuantities(),
                new SourceListing(exchange, name.quoteAsset(), 0, 0));
    }
}
