package io.lockstep.backtest.data;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.file.RecordingRules;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Market data in tables: trades, quotes, books or candles. What they do not tell is assumed, and a note says so. */
final class TableMarket implements PastMarket {
    private static final long LEAST_PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<MarketFile> files;

    /** For each of the files' instruments, in their order. */
    private final List<Function<MarketData, @Nullable TableInstrument>> makers = new ArrayList<>();

    private final List<FeedInstrument> instruments = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private long pauseNs = LEAST_PAUSE_NS;

    private TableMarket(List<MarketFile> files) {
        this.files = files;
    }

    /**
     * @param symbols what of it is wanted; all where there is none
     * @throws IOException that says which file cannot be read or understood, and why
     */
    static TableMarket of(List<Path> paths, List<String> symbols) throws IOException {
        final List<MarketFile> files = new ArrayList<>();
        for (final Path path : paths) {
            files.addAll(MarketFiles.find(path, TextOptions.NONE));
        }
        final TableMarket market = new TableMarket(files);
        final List<SourceInstrument> all;
        try (EventSource source = MarketFiles.merge(files)) {
            all = source.instruments();
        }
        final Map<Integer, Sample> samples = new HashMap<>();
        for (final MarketFile file : files) {
            Sample.of(file, all).forEach((place, sample) -> samples.merge(place, sample, Sample::and));
        }
        for (int place = 0; place < all.size(); place++) {
            market.add(all.get(place), samples.get(place), paths, symbols);
        }
        if (market.instruments.isEmpty()) {
            throw new IOException("there is nothing of " + String.join(", ", symbols) + " that could be traded, only "
                    + String.join(
                            ", ", all.stream().map(SourceInstrument::symbol).toList()));
        }
        return market;
    }

    /** @param sample null where the files have nothing of it */
    private void add(SourceInstrument source, @Nullable Sample sample, List<Path> paths, List<String> symbols)
            throws IOException {
        final boolean isSpot = source.market() == Market.SPOT;
        if (sample == null
                || sample.price() == 0
                || source.market() == Market.INVERSE
                || !Sources.isWanted(source.symbol(), isSpot, symbols)) {
            makers.add(_ -> null);
            return;
        }
        final Venue venue = isSpot ? Venue.BINANCE_SPOT : Venue.BINANCE_USDM;
        final int number = instruments.size();
        final RecordingRules.Found listed =
                RecordingRules.find(paths, new InstrumentKey(number, venue, source.symbol()));
        final FeedInstrument instrument =
                listed == null ? TableRules.of(number, source, sample, venue) : listed.instrument();
        instruments.add(instrument);
        makers.add(to -> new TableInstrument(source, instrument, sample, to));
        pauseNs = Math.max(pauseNs, sample.pauseNs());
        note(source, sample, listed);
    }

    private void note(SourceInstrument source, Sample sample, RecordingRules.@Nullable Found listed) {
        if (source.market() == Market.UNKNOWN) {
            notes.add("the files do not say in which market " + source.symbol()
                    + " is traded: it is taken for a perpetual (for spot: ./lockstep data convert --market spot)");
        }
        if (listed == null) {
            notes.add("no venue's list has " + source.symbol() + ": its prices and quantities are as fine as the data");
        }
        if (sample.hasCandles()) {
            notes.add(
                    "fills on candles follow an assumed price path, adverse extreme first: see ops/docs/backtest-model.md");
        } else if (!sample.hasQuotes() && !sample.hasDepth()) {
            notes.add("bid and ask of " + source.symbol() + " are guessed from its trades");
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
    public long pauseNs() {
        return pauseNs;
    }

    @Override
    public Playback play(MarketData to) {
        final List<@Nullable TableInstrument> playing = new ArrayList<>();
        makers.forEach(maker -> playing.add(maker.apply(to)));
        return new TablePlayback(MarketFiles.merge(files), new TableEvents(playing));
    }
}
