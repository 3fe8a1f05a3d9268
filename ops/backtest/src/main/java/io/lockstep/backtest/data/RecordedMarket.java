package io.lockstep.backtest.data;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.file.MergedSource;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.gatewayingress.feed.file.RecordingRules;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Recordings of what exchanges send, read by the same protocol core as in a live feed. */
public final class RecordedMarket implements PastMarket {
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<Path> files;
    private final List<FeedInstrument> instruments = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private RecordedMarket(List<Path> files) {
        this.files = files;
    }

    /** Whether a file is one, by its name. */
    public static boolean is(Path file) {
        try {
            RecordingName.of(file);
            return true;
        } catch (IOException e) {
            return RecordingName.isExchangeInfo(file);
        }
    }

    /**
     * @param others how many files beside them are left out
     * @throws IOException where a file cannot be read, or nobody knows an instrument's rules
     */
    static RecordedMarket of(List<Path> files, int others, DataChoice choice) throws IOException {
        final RecordedMarket market = new RecordedMarket(new ArrayList<>());
        if (others > 0) {
            market.notes.add("skipped " + others + (others == 1 ? " file" : " files")
                    + ": WebSocket recordings cannot be combined with other data");
        }
        final Map<Path, InstrumentKey> recorded = new LinkedHashMap<>();
        for (final Path file : files) {
            if (!RecordingName.isExchangeInfo(file)) {
                final RecordingName name = RecordingName.of(file);
                recorded.put(file, new InstrumentKey(0, name.venue(), name.symbol()));
            }
        }
        final List<InstrumentKey> all = recorded.values().stream().distinct().toList();
        final Function<InstrumentKey, InstrumentName> nameOf = key -> InstrumentName.of(key.venue(), key.symbol());
        choice.requireExchanges(all.stream().map(nameOf).toList());
        recorded.values().retainAll(choice.select(all, nameOf));
        market.files.addAll(recorded.keySet());
        final List<InstrumentKey> keys = new ArrayList<>();
        recorded.values().stream()
                .distinct()
                .forEachOrdered(key -> keys.add(new InstrumentKey(keys.size(), key.venue(), key.symbol())));
        if (keys.isEmpty()) {
            throw new IOException(
                    "no data for " + String.join(", ", choice.symbols()) + " in " + files + ": check --symbol");
        }
        for (final RecordingRules.Found found : RecordingRules.find(files, keys)) {
            market.instruments.add(found.instrument());
            market.notes.add("trading rules of " + name(found.instrument()) + ": " + found.origin());
        }
        return market;
    }

    private static String name(FeedInstrument instrument) {
        return instrument.symbol() + (VenueRegistry.isSpot(instrument.venue()) ? " spot" : " perpetual");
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
        return PAUSE_NS;
    }

    @Override
    public Playback play(MarketData to) throws IOException {
        final List<FeedProtocol<?>> protocols = VenueRegistry.EXCHANGES.stream()
                .map(exchange -> instruments.stream()
                        .filter(each -> exchange.venues().contains(each.venue()))
                        .toList())
                .filter(ofExchange -> !ofExchange.isEmpty())
                .<FeedProtocol<?>>map(ofExchange -> FeedAdapter.playback(ofExchange, FeedSettings.STANDARD, to))
                .toList();
        return new Played(MergedSource.open(files), protocols);
    }

    private static final class Played implements Playback {
        private final FrameSource frames;
        private final List<FeedProtocol<?>> protocols;
        private final Map<Venue, FeedProtocol<?>> byVenue = new EnumMap<>(Venue.class);
        private boolean isConnected;
        private long timerNs;
        private long nowNs;

        Played(FrameSource frames, List<FeedProtocol<?>> protocols) {
            this.frames = frames;
            this.protocols = protocols;
            protocols.forEach(protocol -> protocol.venues().forEach(venue -> byVenue.put(venue, protocol)));
        }

        @Override
        public boolean next() throws IOException {
            if (!frames.next()) {
                return false;
            }
            nowNs = Math.max(nowNs, frames.timeNs()); // the recorder's clock may have gone back
            return true;
        }

        @Override
        public long timeNs() {
            return nowNs;
        }

        @Override
        public void tell() {
            if (!isConnected) {
                isConnected = true;
                byVenue.forEach((venue, protocol) -> protocol.onConnected(venue, nowNs));
            }
            if (nowNs - timerNs >= TIMER_NS) {
                timerNs = nowNs;
                protocols.forEach(protocol -> protocol.onTimer(nowNs));
            }
            Objects.requireNonNull(byVenue.get(frames.venue()))
                    .onFrame(frames.kind(), frames.venue(), frames.symbol(), frames.bytes(), frames.length(), nowNs);
        }

        @Override
        public double progress() {
            return -1;
        }

        @Override
        public void close() throws IOException {
            frames.close();
        }
    }
}
