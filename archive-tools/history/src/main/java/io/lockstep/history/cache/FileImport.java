package io.lockstep.history.cache;

import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.text.DataExchanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Copies the candles, trades and funding rates of a market file into the cache. */
public final class FileImport {
    private static final long MS_NS = 1_000_000;

    /** The outcome for one series of the file. Rows of periods that were already covered are not added. */
    public record Result(Series series, TimeRange period, long rowsAdded) {}

    private record Key(int instrument, DataKind kind) {}

    /** The result of the first pass over the file, for one key. */
    private static final class Extent {
        private long firstMs = Long.MAX_VALUE;
        private long lastMs = Long.MIN_VALUE;
        private final Map<Long, Long> countsByLengthMs = new TreeMap<>();

        private void add(MarketEvent event) {
            firstMs = Math.min(firstMs, Series.timeMs(event));
            lastMs = Math.max(lastMs, Series.timeMs(event));
            if (event.kind() == MarketEvent.Kind.CANDLE) {
                countsByLengthMs.merge((event.closeTimeNs() - event.openTimeNs()) / MS_NS, 1L, Long::sum);
            }
        }

        private @Nullable Interval interval() {
            if (countsByLengthMs.isEmpty()) {
                return null;
            }
            final Interval interval =
                    new Interval(Collections.max(countsByLengthMs.entrySet(), Map.Entry.comparingByValue())
                            .getKey());
            if (interval.floor(firstMs) != firstMs) {
                throw new IllegalArgumentException(
                        "the first " + interval + " candle opens at " + TimeRange.text(firstMs)
                                + " UTC, but cached candles must be aligned to midnight UTC: check --zone, or use the file with"
                                + " backtest --source");
            }
            return interval;
        }
    }

    private FileImport() {}

    /**
     * @param isMixed whether the import has files of several exchanges, of which only the venue's may enter its series
     * @throws IOException if the file cannot be read, or has nothing that the cache holds
     */
    public static List<Result> run(
            HistoryCache cache, String venue, MarketFile file, boolean isMixed, Consumer<String> warnings)
            throws IOException {
        final Map<Key, Extent> extents = scan(file, warnings);
        if (extents.isEmpty()) {
            throw new IOException(
                    file + " has no candles, trades or funding rates: use other data with backtest --source");
        }
        final List<Result> results = new ArrayList<>();
        for (final Map.Entry<Key, Extent> entry : extents.entrySet()) {
            final Key key = entry.getKey();
            final Extent extent = entry.getValue();
            final SourceInstrument instrument = file.instruments().get(key.instrument());
            if (!instrument.exchange().isEmpty()
                    && !venue.equals(instrument.exchange())
                    && !DataExchanges.ofId(venue).equals(instrument.exchange())) {
                warnings.accept(file + ": " + instrument.symbol() + " is from " + instrument.exchange()
                        + (isMixed
                                ? ", and was skipped: import it with --venue " + instrument.exchange()
                                : ", but is stored under " + venue));
                if (isMixed) {
                    continue;
                }
            }
            final Series series = series(venue, file, key, extent);
            final TimeRange period =
                    new TimeRange(extent.firstMs, extent.lastMs + series.stepMs()).intersection(TimeRange.ALL);
            try (SeriesWriter writer = cache.writer(series);
                    EventSource source = MarketFiles.merge(List.of(file))) {
                writer.addDays(period, source, key.instrument());
                if (instrument.contractUnits() > 0 && !series.isSpot()) {
                    writer.setContractSize(instrument.spec().contractSize());
                }
                writer.warnings().forEach(warnings);
                results.add(new Result(series, period, writer.rowsAdded()));
            }
        }
        return results;
    }

    private static Series series(String venue, MarketFile file, Key key, Extent extent) throws IOException {
        final SourceInstrument instrument = file.instruments().get(key.instrument());
        try {
            final Symbol symbol = Symbol.parse(instrument.symbol());
            return new Series(
                    venue,
                    instrument.market() == Market.UNKNOWN ? symbol : new Symbol(symbol.name(), instrument.market()),
                    key.kind(),
                    extent.interval());
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static Map<Key, Extent> scan(MarketFile file, Consumer<String> warnings) throws IOException {
        final Map<Key, Extent> extents = new LinkedHashMap<>();
        long skipped = 0;
        try (EventSource source = MarketFiles.merge(List.of(file))) {
            while (source.next()) {
                final DataKind kind = DataKind.of(source.event());
                if (kind == null) {
                    skipped++;
                } else {
                    extents.computeIfAbsent(new Key(source.event().instrument(), kind), _ -> new Extent())
                            .add(source.event());
                }
            }
            source.remarks().forEach(warnings);
        }
        if (skipped > 0 && !extents.isEmpty()) {
            warnings.accept(file + ": skipped " + skipped + " quotes, order book updates and mark prices");
        }
        return extents;
    }
}
