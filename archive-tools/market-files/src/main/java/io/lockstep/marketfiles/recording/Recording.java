package io.lockstep.marketfiles.recording;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.gatewayingress.feed.file.RecordingRules;
import io.lockstep.gatewayingress.feed.file.Recordings;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A recording of one instrument's market, by its name: {@code spot_btcusdt_20240808.gz}. */
public final class Recording implements MarketFile {
    private final Path path;
    private final RecordingRules.Found rules;
    private final long firstTimeNs;

    private Recording(Path path, RecordingRules.Found rules, long firstTimeNs) {
        this.path = path;
        this.rules = rules;
        this.firstTimeNs = firstTimeNs;
    }

    /** Whether a file is one. */
    public static boolean isRecording(Path path) {
        return RecordingName.isMarket(path);
    }

    /** @throws IOException if it cannot be read, or its instrument has no rules */
    public static Recording find(Path path) throws IOException {
        final RecordingName name = RecordingName.of(path);
        final InstrumentKey key = new InstrumentKey(0, name.venue(), name.symbol());
        final RecordingRules.Found rules =
                RecordingRules.find(List.of(path), List.of(key)).getFirst();
        try (FrameSource source = Recordings.open(path)) {
            return new Recording(path, rules, source.next() ? source.timeNs() : Long.MAX_VALUE);
        }
    }

    @Override
    public List<SourceInstrument> instruments() {
        final FeedInstrument instrument = rules.instrument();
        final FeedTerms terms = instrument.terms();
        final InstrumentName name = InstrumentName.of(instrument.venue(), instrument.symbol());
        final boolean isInverse = terms.settleAsset().equals(instrument.baseAsset());
        final Market market = !name.isDerivative() ? Market.SPOT : isInverse ? Market.INVERSE : Market.LINEAR;
        // Low-priced coins need finer prices and coarser quantities than usual.
        final int priceExponent = Math.min(SourceInstrument.USUAL_EXPONENT, instrument.priceExponent());
        final int quantityExponent =
                EventQueue.lotSize(instrument, market).scale() < 0 ? 0 : SourceInstrument.USUAL_EXPONENT;
        return List.of(new SourceInstrument(
                name.symbol(),
                market,
                priceExponent,
                quantityExponent,
                new SourceListing(
                        name.exchange(), instrument.quoteAsset(), terms.contractUnits(), terms.fundingIntervalNs())));
    }

    @Override
    public long firstTimeNs() {
        return firstTimeNs;
    }

    @Override
    public List<String> description() {
        return List.of("WebSocket recording, ordered by receive time", "trading rules: " + rules.origin());
    }

    @Override
    public EventSource open(List<SourceInstrument> all, List<Integer> numbers) throws IOException {
        return new RecordedEvents(Recordings.open(path), rules.instrument(), all, numbers.getFirst());
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
