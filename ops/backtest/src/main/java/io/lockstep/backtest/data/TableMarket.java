package io.lockstep.backtest.data;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.file.RecordingRules;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.text.TextOptions;
import io.lockstep.marketfiles.text.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Market data in tables: trades, quotes, books or candles. What they do not tell is assumed, and a note says so. */
final class TableMarket implements PastMarket {
    private static final long LEAST_PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<SourceInstrument> all;
    private final List<MarketFile> marks;
    private final List<SampledFile> files = new ArrayList<>();
    private final List<List<TickCandle>> longerCandles = new ArrayList<>();
    private final List<String> selectionWarnings = new ArrayList<>();

    /** For each of the files' instruments, in their order. */
    private final List<Function<MarketData, @Nullable TableInstrument>> makers = new ArrayList<>();

    private final List<FeedInstrument> instruments = new ArrayList<>();
    private final Map<Integer, FeedInstrument> byPlace = new HashMap<>();
    private final Map<Integer, String> labels = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private long pauseNs = LEAST_PAUSE_NS;
    private long fromNs = Long.MIN_VALUE;
    private long toNs = Long.MAX_VALUE;
    private volatile List<String> warnings = List.of();

    private TableMarket(List<SourceInstrument> all, List<MarketFile> marks) {
        this.all = all;
        this.marks = marks;
    }

    /**
     * @throws IOException that says which file cannot be read or understood, and why
     */
    static TableMarket of(List<Path> paths, List<Path> markPaths, DataChoice choice, TextOptions options)
            throws IOException {
        final List<String> symbols = choice.symbols();
        final List<MarketFile> found = find(paths, options);
        final List<MarketFile> files =
                isUnnamed(found, symbols) ? find(paths, named(symbols.getFirst(), options)) : found;
        final List<SourceInstrument> all = instrumentsOf(files);
        final TableMarket market = new TableMarket(all, find(markPaths, options.withInterval(null)));
        final Map<Integer, Sample> samples = new HashMap<>();
        market.files.addAll(ParallelFiles.read(files, file -> new SampledFile(file, Sample.of(file, all))));
        for (final SampledFile file : market.files) {
            file.samples().forEach((place, sample) -> samples.merge(place, sample, Sample::and));
        }
        market.addAll(samples, paths, choice);
        if (market.instruments.isEmpty()) {
            throw new IOException(nothingToTrade(all, choice));
        }
        return market;
    }

    /** Sets the tested period, outside of which gaps and reused tickers do not matter. */
    TableMarket during(long newFromNs, long newToNs) {
        fromNs = newFromNs;
        toNs = newToNs;
        return this;
    }

    TableMarket warning(List<String> more) {
        selectionWarnings.addAll(more);
        return this;
    }

    @Override
    public PastMarket forBars(BarLengths bars) throws IOException {
        final long kinds = files.stream()
                .flatMap(file -> file.samples().values().stream())
                .filter(sample -> sample.price() > 0)
                .map(sample -> sample.hasCandles() ? sample.pauseNs() : 0)
                .distinct()
                .count();
        final List<Long> lengthsNs = kinds > 1 ? bars.getNs() : List.of();
        final List<SampledFile> unfit = files.stream()
                .filter(file -> !lengthsNs.isEmpty() && file.isUnfitFor(lengthsNs.getFirst()))
                .toList();
        if (!unfit.isEmpty() && files.stream().anyMatch(file -> file.hasPrices() && !unfit.contains(file))) {
            files.removeAll(unfit);
            for (int place = 0; place < all.size(); place++) {
                readLonger(place, unfit, lengthsNs);
            }
        }
        return this;
    }

    private void readLonger(int place, List<SampledFile> unfit, List<Long> lengthsNs) throws IOException {
        final FeedInstrument instrument = byPlace.get(place);
        if (instrument == null) {
            return;
        }
        final long playedFromNs = files.stream()
                .map(file -> file.samples().get(place))
                .filter(Objects::nonNull)
                .mapToLong(Sample::firstNs)
                .min()
                .orElse(Long.MAX_VALUE);
        if (playedFromNs == Long.MAX_VALUE) {
            selectionWarnings.add(
                    "not traded, because no candles fit bars of " + UnitWords.duration(lengthsNs.getFirst()) + ": "
                            + all.get(place).symbol());
        }
        final Map<Long, List<TickCandle>> byLength = new TreeMap<>();
        try (EventSource source = SampledFile.merge(
                unfit.stream().filter(file -> file.samples().containsKey(place)).toList(), all)) {
            while (source.next() && source.timeNs() - lengthsNs.getLast() < playedFromNs) {
                final MarketEvent candle = source.event();
                final long lengthNs = candle.timeNs() - candle.openTimeNs();
                if (candle.kind() == MarketEvent.Kind.CANDLE
                        && candle.instrument() == place
                        && candle.openTimeNs() < playedFromNs
                        && lengthsNs.contains(lengthNs)) {
                    byLength.computeIfAbsent(lengthNs, _ -> new ArrayList<>())
                            .add(forBarsOnly(candle, all.get(place), instrument));
                }
            }
        }
        longerCandles.addAll(byLength.values());
    }

    private static TickCandle forBarsOnly(Candle candle, SourceInstrument source, FeedInstrument instrument) {
        final double ticks = Math.pow(10, source.priceExponent() - instrument.priceExponent());
        final double lots = Math.pow(10, source.quantityExponent() - instrument.quantityExponent());
        return new TickCandle(
                instrument.instrumentId(),
                0,
                candle.openTimeNs(),
                candle.closeTimeNs(),
                Math.round(candle.open() * ticks),
                Math.round(candle.high() * ticks),
                Math.round(candle.low() * ticks),
                Math.round(candle.close() * ticks),
                Math.round(candle.volume() * lots),
                0,
                false,
                null);
    }

    @Override
    public List<List<TickCandle>> longerCandles() {
        return longerCandles;
    }

    private static List<MarketFile> find(List<Path> paths, TextOptions options) throws IOException {
        return ParallelFiles.read(paths, path -> MarketFiles.find(path, options)).stream()
                .flatMap(List::stream)
                .toList();
    }

    private static List<SourceInstrument> instrumentsOf(List<MarketFile> files) throws IOException {
        try (EventSource source = MarketFiles.merge(files)) {
            return source.instruments();
        }
    }

    /** Whether {@code --symbol} names the data instead of selecting from it: the files hold one instrument, and name no pair. */
    private static boolean isUnnamed(List<MarketFile> files, List<String> symbols) throws IOException {
        return symbols.size() == 1
                && instrumentsOf(files).size() == 1
                && files.stream().allMatch(file -> file instanceof TextTable table && table.ownSymbol() == null);
    }

    private static TextOptions named(String symbol, TextOptions options) {
        final InstrumentName typed = InstrumentName.tryParse(symbol);
        final String name = typed == null ? symbol.replaceFirst("(?i)\\.(?:spot|usdm)$", "") : typed.spelling();
        final boolean isSpot =
                typed == null ? symbol.matches("(?i).*\\.spot") : typed.market() == VenueMarket.Kind.SPOT;
        return (isSpot ? options.withMarket(Market.SPOT) : options).withSymbol(name);
    }

    private static String nothingToTrade(List<SourceInstrument> all, DataChoice choice) {
        final List<SourceInstrument> wanted = choice.select(all, SourceInstrument::name);
        if (wanted.isEmpty()) {
            return "no data for " + String.join(", ", choice.symbols()) + ": set --symbol to one of " + names(all);
        }
        return wanted.stream().allMatch(each -> each.market() == Market.INVERSE)
                ? "inverse contracts cannot be backtested (" + names(wanted) + "): use spot or linear (USD-M) data"
                : "the files have no prices for " + names(wanted)
                        + ": add candles, trades, quotes or order books to --source";
    }

    private static String names(List<SourceInstrument> instruments) {
        final boolean hasSeveral =
                instruments.stream().map(SourceInstrument::exchange).distinct().count() > 1;
        return instruments.stream()
                .map(each -> hasSeveral
                        ? each.name().qualified()
                        : each.symbol() + (each.market() == Market.SPOT ? ".spot" : ""))
                .collect(Collectors.joining(", "));
    }

    private void addAll(Map<Integer, Sample> samples, List<Path> paths, DataChoice choice) throws IOException {
        final List<SourceInstrument> priced = IntStream.range(0, all.size())
                .filter(place ->
                        samples.containsKey(place) && samples.get(place).price() != 0)
                .mapToObj(all::get)
                .filter(each -> each.market() != Market.INVERSE)
                .toList();
        choice.requireExchanges(priced.stream().map(SourceInstrument::name).toList());
        final List<SourceInstrument> selected = choice.select(priced, SourceInstrument::name);
        final TableVenues venues = new TableVenues(selected, priced, choice);
        notes.addAll(venues.notes());
        final Map<Integer, InstrumentKey> traded = new TreeMap<>();
        for (int place = 0; place < all.size(); place++) {
            final SourceInstrument source = all.get(place);
            if (selected.contains(source)) {
                traded.put(place, new InstrumentKey(traded.size(), venues.of(source), source.symbol()));
            }
        }
        final var rules = RecordingRules.findListed(paths, List.copyOf(traded.values()));
        final List<String> symbols =
                selected.stream().map(SourceInstrument::symbol).toList();
        for (int place = 0; place < all.size(); place++) {
            final InstrumentKey key = traded.get(place);
            if (key == null) {
                makers.add(_ -> null);
                continue;
            }
            final SourceInstrument source = all.get(place);
            final Sample sample = Objects.requireNonNull(samples.get(place));
            final RecordingRules.Found listed = rules.get(key);
            // Today's price bounds and market order sizes say nothing about the time of the table.
            final FeedInstrument instrument = listed == null
                    ? TableRules.of(key.instrumentId(), source, sample, key.venue(), symbols)
                    : listed.instrument().withFilters(FeedFilters.NONE);
            add(source, sample, TableRules.withFunding(instrument, source), choice.inContracts());
            labels.put(place, venues.label(source));
            warnOfJoinedPrices(place);
            noteUnusedColumns(place, venues.label(source));
            note(venues.label(source), source, sample, listed);
        }
        choice.select(all, SourceInstrument::name).stream()
                .filter(each -> each.market() != Market.INVERSE
                        && symbols.contains(each.symbol())
                        && !priced.contains(each)
                        && !each.exchange().isEmpty())
                .forEach(each -> selectionWarnings.add(
                        "the funding rates of " + each.name().qualified()
                                + " are not used, because it has no prices: add its candles or quotes, in a folder named "
                                + each.exchange()));
    }

    private void noteUnusedColumns(int place, String label) {
        final String columns = files.stream()
                .filter(each -> each.samples().containsKey(place))
                .flatMap(each -> each.file().unusedColumns().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        if (!columns.isEmpty()) {
            notes.add("columns of " + label + " that are not used: " + columns);
        }
    }

    /** A file without an exchange joins the only one that has its symbol, although its prices may be another's. */
    private void warnOfJoinedPrices(int place) {
        final SourceInstrument source = all.get(place);
        final long origins = files.stream()
                .filter(each -> each.samples().containsKey(place) && each.hasPrices())
                .flatMap(each -> each.file().instruments().stream())
                .filter(source::isSame)
                .map(SourceInstrument::exchange)
                .distinct()
                .count();
        if (origins > 1) {
            selectionWarnings.add(
                    "prices of " + source.symbol() + " from files without an exchange are merged with those of "
                            + source.exchange() + ": put these files in a folder named after their exchange");
        }
    }

    /** @param instrument counts the base asset, as the files do */
    private void add(SourceInstrument source, Sample sample, FeedInstrument instrument, boolean inContracts) {
        final FeedInstrument traded =
                inContracts && VenueRegistry.market(instrument.venue()).countsContracts()
                        ? TableRules.inContracts(instrument, source.contractUnits())
                        : instrument;
        if (traded == null) {
            selectionWarnings.add(
                    "the limits and parameters of " + instrument.symbol() + " are read as "
                            + instrument.baseAsset()
                            + " instead of contracts as in a cell, because the data states no usable contract size: use the data of lockstep data download");
        }
        instruments.add(traded == null ? instrument : traded);
        byPlace.put(makers.size(), instrument);
        final List<MarketFile> ownMarks = marks.stream()
                .filter(file -> source.market() != Market.SPOT
                        && file.instruments().getFirst().isSame(source))
                .toList();
        makers.add(to -> new TableInstrument(source, instrument, sample, ownMarks, to));
        pauseNs = Math.max(pauseNs, sample.pauseNs());
    }

    private void note(String label, SourceInstrument source, Sample sample, RecordingRules.@Nullable Found listed) {
        if (source.market() == Market.UNKNOWN) {
            notes.add("the files name no market for " + label
                    + ": assuming a linear perpetual (for spot, add --market spot)");
        }
        if (listed == null) {
            notes.add("no trading rules are known for " + label + ": tick and lot sizes are inferred from the data");
        }
        if (sample.hasCandles()) {
            notes.add(
                    "fills on candles follow an assumed price path, adverse extreme first: see ops/docs/research/backtest-model.md");
        } else if (!sample.hasQuotes() && !sample.hasDepth()) {
            notes.add("bid and ask of " + label + " are estimated from trades");
        }
    }

    @Override
    public List<FeedInstrument> instruments() {
        return instruments;
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(selectionWarnings.stream(), warnings.stream()).toList();
    }

    @Override
    public long pauseNs() {
        return pauseNs;
    }

    @Override
    public Playback play(MarketData to) {
        final List<@Nullable TableInstrument> playing = new ArrayList<>();
        makers.forEach(maker -> playing.add(maker.apply(to)));
        final EventSource source = SampledFile.merge(files, all);
        final List<@Nullable InstrumentHistory> histories = new ArrayList<>();
        for (int i = 0; i < playing.size(); i++) {
            final String label = labels.get(i);
            histories.add(label == null ? null : new InstrumentHistory(label, fromNs, toNs));
        }
        return new TablePlayback(
                new ListedEvents(source, histories, found -> warnings = found), new TableEvents(playing));
    }
}
