package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.file.MergedSource;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.gatewayingress.feed.file.RecordingRules;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.wake.Bell;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a feed by what its source is called: {@code synthetic}, {@code file:…}, or what is live. */
public final class FeedFactory {
    private static final Logger LOG = LoggerFactory.getLogger(FeedFactory.class);
    private static final String FILE = "file:";
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A feed with the instruments it found, as their rules say, and the core it speaks to.
     *
     * @param refused why listed instruments were left out, by instrument id
     */
    public record Opened(
            Feed feed,
            List<FeedInstrument> instruments,
            FeedProtocol<?> protocol,
            @Nullable EventLoopGroup group,
            Map<Integer, String> refused)
            implements AutoCloseable {
        public Opened(
                Feed feed, List<FeedInstrument> instruments, FeedProtocol<?> protocol, @Nullable EventLoopGroup group) {
            this(feed, instruments, protocol, group, Map.of());
        }

        /** Why each of the requested instruments that it lacks was left out, in their order. */
        public Map<InstrumentKey, String> leftOut(List<InstrumentKey> requested, String ifUnlisted) {
            final Map<InstrumentKey, String> reasons = new LinkedHashMap<>();
            for (final InstrumentKey key : requested) {
                final String reason = refused.get(key.instrumentId());
                if (instruments.stream().noneMatch(each -> each.instrumentId() == key.instrumentId())) {
                    reasons.put(key, reason == null ? ifUnlisted : Refusals.PREFIX + reason);
                }
            }
            return reasons;
        }

        @Override
        public void close() {
            CloseHelper.quietClose(feed);
            if (group != null) {
                LiveFeeds.close(group);
            }
        }
    }

    private FeedFactory() {}

    /** @throws IOException if no instrument has a source, or a live source has invalid settings */
    static void validate(FeedConfig config, List<InstrumentKey> keys) throws IOException {
        final List<String> sources = config.sourcesOf(keys);
        if (sources.isEmpty() && !keys.isEmpty()) {
            throw new IOException("source " + config.source()
                    + " has none of the cell's instruments. Change the source, or use --cell with a cell"
                    + " that trades at this exchange; ops/config has examples");
        }
        for (final String source : sources) {
            if (LiveFeeds.isLive(source)) {
                LiveFeeds.validate(source, config.live());
            }
        }
    }

    /**
     * Opens instruments of one exchange.
     *
     * @param listener is told what market data does not tell, where the source is live
     * @param bell is rung when something has arrived
     * @throws IOException that says what is wrong with the source
     */
    static Opened open(
            FeedConfig config,
            String source,
            List<InstrumentKey> keys,
            MarketData market,
            LiveListener listener,
            Bell bell)
            throws IOException {
        final FeedSettings settings = new FeedSettings(config.silenceTimeoutNs(), HEARTBEAT_NS);
        if (!LiveFeeds.isLive(source)) {
            return openPlayed(config, source, keys, market, settings);
        }
        return LiveFeeds.open(new LiveFeeds.Plan(
                source, config.live(), keys, settings, _ -> market, listener, bell, Units::withRoomIn));
    }

    /** The frames of a source that is played: {@code synthetic} or {@code file:…}. */
    public static FrameSource frames(String source, long seed) throws IOException {
        if (SyntheticSource.is(source)) {
            return SyntheticSource.load().frames(SyntheticSource.extra(source), seed, ProcessClock.epochNs());
        }
        return MergedSource.open(paths(source));
    }

    /** What a source that is played has: numbered from 0, spot first. */
    public static List<InstrumentKey> instruments(String source) throws IOException {
        final List<InstrumentKey> found = new ArrayList<>();
        for (Exchange exchange :
                SyntheticSource.is(source) ? List.of(VenueRegistry.DEFAULT) : VenueRegistry.EXCHANGES) {
            for (Venue venue : exchange.venues()) {
                for (String symbol : symbols(source, venue)) {
                    found.add(new InstrumentKey(found.size(), venue, symbol));
                }
            }
        }
        return found;
    }

    /** The exchanges whose recordings a source has; none if it is live or synthetic. */
    public static List<Exchange> recordedExchanges(String source) throws IOException {
        return source.startsWith(FILE)
                ? instruments(source).stream()
                        .map(key -> VenueRegistry.exchange(key.venue()))
                        .distinct()
                        .toList()
                : List.of();
    }

    /**
     * Narrows recordings of several exchanges to those of one, for a single paper market. Any other source stays as it is.
     *
     * @throws IOException if there are several, and this is not one of them
     */
    public static String ofOneExchange(String source, String exchange) throws IOException {
        final List<String> recorded =
                recordedExchanges(source).stream().map(Exchange::name).toList();
        if (recorded.size() <= 1) {
            return source;
        } else if (!recorded.contains(exchange)) {
            throw new IOException(
                    source + " has recordings of " + recorded
                            + ", but a paper market plays one exchange. List these in venue.exchanges, or name the files of one");
        }
        final List<String> files = new ArrayList<>();
        for (final Path path : paths(source)) {
            if (RecordingName.isExchangeInfo(path)
                    || VenueRegistry.exchange(RecordingName.of(path).venue())
                            .name()
                            .equals(exchange)) {
                files.add(path.toString());
            }
        }
        return FILE + String.join(",", files);
    }

    private static Set<String> symbols(String source, Venue venue) throws IOException {
        if (SyntheticSource.is(source)) {
            return SyntheticSource.load().symbols(SyntheticSource.extra(source));
        }
        final Set<String> symbols = new TreeSet<>();
        for (Path path : paths(source)) {
            if (!RecordingName.isExchangeInfo(path) && RecordingName.of(path).venue() == venue) {
                symbols.add(RecordingName.of(path).symbol());
            }
        }
        return symbols;
    }

    /** The rules of the instruments in a source that is played. */
    public static List<FeedInstrument> rules(String source, List<InstrumentKey> keys) throws IOException {
        if (SyntheticSource.is(source)) {
            return SyntheticSource.load().rules(SyntheticSource.extra(source), keys);
        }
        final List<FeedInstrument> instruments = new ArrayList<>();
        for (RecordingRules.Found found : RecordingRules.find(paths(source), keys)) {
            LOG.info(
                    "{} of {}: rules {}",
                    found.instrument().symbol(),
                    found.instrument().venue(),
                    found.origin());
            instruments.add(found.instrument());
        }
        return instruments;
    }

    private static List<Path> paths(String source) throws IOException {
        if (!source.startsWith(FILE)) {
            throw new IOException("source must be synthetic, file:PATH[,PATH…], "
                    + String.join(", ", VenueRegistry.names()) + " or http://HOST:PORT, but is \"" + source + "\"");
        }
        final List<Path> paths = new ArrayList<>();
        for (final String name : source.substring(FILE.length()).split(",")) {
            final Path path = Path.of(name);
            if (Files.isDirectory(path)) {
                paths.addAll(recordings(path));
            } else {
                paths.add(path);
            }
        }
        return paths;
    }

    private static List<Path> recordings(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            final List<Path> found =
                    files.filter(RecordingName::isMarket).sorted().toList();
            if (found.isEmpty()) {
                throw new IOException("no recordings found in the folder " + folder);
            }
            return found;
        }
    }

    private static Opened openPlayed(
            FeedConfig config, String source, List<InstrumentKey> keys, MarketData market, FeedSettings settings)
            throws IOException {
        final List<FeedInstrument> instruments = rules(source, keys);
        final FeedProtocol<?> protocol = FeedAdapter.playback(instruments, settings, market);
        final FrameSource frames = frames(source, config.seed());
        return new Opened(new PlayedFeed(frames, protocol, config.speed()), instruments, protocol, null);
    }
}
