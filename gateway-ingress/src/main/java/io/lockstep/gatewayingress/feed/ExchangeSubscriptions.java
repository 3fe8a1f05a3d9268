package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedProcessStatus.Unserved;
import io.lockstep.process.WaitLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes the market data of one exchange. It has a thread of its own, so that waiting for the exchange delays no other. */
final class ExchangeSubscriptions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExchangeSubscriptions.class);

    private static final String WAITING = "waiting for the trading rules";

    private final Exchange exchange;
    private final CellSubscriptions.Opener opener;
    private final Consumer<CellSubscriptions.Change> changes;
    private final ScheduledExecutorService thread;

    /** The instruments that were opened together. Each group has its own connections. */
    private final List<FeedFactory.Opened> groups = new CopyOnWriteArrayList<>();

    /** Why the source's latest response left instruments out. They are requested again, because an announced listing gets its rules later. */
    private final Map<InstrumentKey, String> leftOut = new ConcurrentHashMap<>();

    private volatile CellSubscriptions.Wanted wanted;
    private volatile FeedConfig config;
    private volatile String problem = WAITING;

    /** Set by the first group, which also fixes the settings. */
    private volatile @Nullable MarketOrigin origin;

    private Set<Integer> released = Set.of();
    private final WaitLog failures = new WaitLog(LOG);

    ExchangeSubscriptions(
            Exchange exchange,
            CellSubscriptions.Wanted wanted,
            CellSubscriptions.Opener opener,
            Consumer<CellSubscriptions.Change> changes) {
        this.exchange = exchange;
        this.wanted = wanted;
        this.opener = opener;
        this.changes = changes;
        config = wanted.config();
        thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("feed-" + exchange.name()).factory());
    }

    /** Opens a recording or synthetic market on the calling thread, because its errors are invalid settings. Returns what it covers. */
    List<InstrumentKey> openPlayed() throws IOException {
        final Optional<String> played = config.sourceOf(exchange).filter(source -> !LiveFeeds.isLive(source));
        if (played.isEmpty()) {
            return List.of();
        }
        final List<InstrumentKey> keys = wanted.needed();
        final FeedFactory.Opened group = request(played.get(), keys);
        origin = FeedOrigin.of(config, keys);
        replace(null, group);
        return keys;
    }

    void start(List<InstrumentKey> opened) {
        final InstrumentWatcher<FeedFactory.Opened> watcher =
                new InstrumentWatcher<>(opened, () -> wanted.keys(), ExchangeSubscriptions::instrumentIds, this::open);
        final var _ = thread.scheduleWithFixedDelay(() -> check(watcher), 0, 1, TimeUnit.SECONDS);
    }

    void update(CellSubscriptions.Wanted next) {
        wanted = next;
    }

    private void check(InstrumentWatcher<FeedFactory.Opened> watcher) {
        if (!hasOpened()) {
            final FeedConfig next = wanted.config();
            if (!next.sourceOf(exchange).equals(config.sourceOf(exchange))) {
                watcher.retryNow();
            }
            config = next;
        }
        dropReleased(watcher);
        Optional.ofNullable(watcher.check()).ifPresent(group -> replace(null, group));
        problem = watcher.lastError().isEmpty() ? WAITING : watcher.lastError();
        final List<Unserved> unserved = unserved();
        if (unserved.isEmpty()) {
            failures.onSuccess();
        } else if (!thread.isShutdown()) {
            failures.onFailure("no market data from " + exchange.title() + " for "
                    + unserved.stream().map(Unserved::symbol).distinct().toList() + ": "
                    + unserved.stream().map(Unserved::reason).distinct().collect(Collectors.joining("; ")));
        }
    }

    /** A group is replaced only once its successor has its trading rules, so that the other instruments pause briefly. */
    private void dropReleased(InstrumentWatcher<FeedFactory.Opened> watcher) {
        final Set<Integer> ids = wanted.released();
        watcher.release(ids);
        final List<FeedFactory.Opened> affected = ids.equals(released) ? List.of() : List.copyOf(groups);
        released = ids;
        try {
            for (final FeedFactory.Opened group : affected) {
                final List<Integer> members = instrumentIds(group);
                if (watcher.isMostlyReleased(members)) {
                    replace(group, watcher.reopen(members));
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot unsubscribe from the pairs that were dropped: {}", e.getMessage());
        }
    }

    private FeedFactory.Opened open(List<InstrumentKey> keys) throws IOException {
        final String source = config.sourceOf(exchange)
                .orElseThrow(() -> new IOException(
                        "the feed has no source for %1$s. Set feed.sources.%2$s to %2$s, or to a paper venue's URL"
                                .formatted(exchange.title(), exchange.name())));
        final MarketOrigin found = FeedOrigin.of(config, keys);
        if (hasOpened() && found != origin) {
            throw new IOException("source " + source + " does not serve " + keys + " from the same origin, " + origin);
        }
        final FeedFactory.Opened group = request(source, keys);
        if (group.instruments().isEmpty()) {
            group.close();
            throw new IOException(WAITING);
        }
        origin = found;
        return group;
    }

    private FeedFactory.Opened request(String source, List<InstrumentKey> keys) throws IOException {
        final FeedFactory.Opened group;
        try {
            group = opener.open(config, source, keys);
        } catch (IOException | RuntimeException e) {
            keys.forEach(leftOut::remove);
            throw e;
        }
        final Map<InstrumentKey, String> reasons = group.leftOut(keys, notListed(source));
        leftOut.putAll(reasons);
        keys.stream().filter(key -> !reasons.containsKey(key)).forEach(leftOut::remove);
        return group;
    }

    /** An exchange may not list a market while it is closed, and a paper venue lists a new instrument only once it has reopened. */
    private String notListed(String source) {
        return SyntheticSource.is(source) && !exchange.equals(VenueRegistry.DEFAULT)
                ? "source " + source + " has no instruments of " + exchange.title() + ". Set feed.sources."
                        + exchange.name() + " to a paper venue's URL"
                : Refusals.UNLISTED + source + ". If this lasts, check the instrument's symbol and venue";
    }

    private void replace(FeedFactory.@Nullable Opened closed, FeedFactory.@Nullable Opened opened) {
        Optional.ofNullable(opened).ifPresent(groups::add);
        groups.remove(closed);
        changes.accept(new CellSubscriptions.Change(closed, opened, Objects.requireNonNull(origin)));
    }

    private static List<Integer> instrumentIds(FeedFactory.Opened group) {
        return group.instruments().stream().map(FeedInstrument::instrumentId).toList();
    }

    boolean hasOpened() {
        return origin != null;
    }

    Set<Integer> servedIds() {
        return groups.stream().flatMap(group -> instrumentIds(group).stream()).collect(Collectors.toSet());
    }

    List<Unserved> unserved() {
        final Set<Integer> served = servedIds();
        return wanted.needed().stream()
                .filter(key -> !served.contains(key.instrumentId()))
                .map(key -> new Unserved(
                        key.instrumentId(), key.symbol(), key.venue().name(), leftOut.getOrDefault(key, problem)))
                .toList();
    }

    /** The markets that have a source, but were never reached. */
    Stream<Venue> awaitedVenues() {
        return hasOpened() || config.sourceOf(exchange).isEmpty()
                ? Stream.empty()
                : wanted.needed().stream().map(InstrumentKey::venue);
    }

    /** The groups belong to the receiver of the changes. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
