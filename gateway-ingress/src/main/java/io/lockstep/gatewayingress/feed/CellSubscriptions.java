package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedProcessStatus.Unserved;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the cell's instruments, and assigns each to its exchange. The feed's thread takes the resulting changes. */
final class CellSubscriptions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CellSubscriptions.class);

    /** Opens instruments of one exchange, and waits for their trading rules. */
    @FunctionalInterface
    interface Opener {
        FeedFactory.Opened open(FeedConfig config, String source, List<InstrumentKey> keys) throws IOException;
    }

    /**
     * Readers of the feed's files, which one thread calls once a second.
     *
     * @param released the instruments that pair lists no longer need
     * @param config read only while an exchange has not been opened
     */
    record Inputs(
            Supplier<List<InstrumentKey>> instruments, Supplier<Set<Integer>> released, Supplier<FeedConfig> config) {}

    /** One exchange's part of the files. */
    record Wanted(FeedConfig config, List<InstrumentKey> keys, Set<Integer> released) {
        List<InstrumentKey> needed() {
            return keys.stream()
                    .filter(key -> !released.contains(key.instrumentId()))
                    .toList();
        }
    }

    record Change(FeedFactory.@Nullable Opened closed, FeedFactory.@Nullable Opened opened, MarketOrigin origin) {}

    private final Inputs inputs;
    private final Opener opener;
    private final Map<Exchange, ExchangeSubscriptions> exchanges = new ConcurrentHashMap<>();
    private final Queue<Change> changes = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("cell-file").factory());
    private FeedConfig config;
    private List<InstrumentKey> keys;
    private volatile Set<Integer> released;
    private String lastError = "";

    /**
     * Waits for no exchange.
     *
     * @throws IOException if the settings are invalid
     */
    CellSubscriptions(FeedConfig config, Inputs inputs, Opener opener) throws IOException {
        this.config = config;
        this.inputs = inputs;
        this.opener = opener;
        keys = inputs.instruments.get();
        released = inputs.released.get();
        try {
            FeedFactory.validate(config, keys);
            for (final Exchange exchange : listedExchanges()) {
                final ExchangeSubscriptions added = add(exchange);
                added.start(added.openPlayed());
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
        final var _ = thread.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
    }

    private void check() {
        try {
            keys = inputs.instruments.get();
            released = inputs.released.get();
            exchanges.forEach((exchange, running) -> running.update(wanted(exchange)));
            final List<Exchange> added = listedExchanges().stream()
                    .filter(each -> !exchanges.containsKey(each))
                    .toList();
            if (!added.isEmpty() || !exchanges.values().stream().allMatch(ExchangeSubscriptions::hasOpened)) {
                config = inputs.config.get();
            }
            added.forEach(exchange -> add(exchange).start(List.of()));
            lastError = "";
        } catch (RuntimeException e) {
            if (!lastError.equals(e.toString())) {
                LOG.warn("cannot add the instruments of the cell file; the running ones continue: {}", e.getMessage());
            }
            lastError = e.toString();
        }
    }

    private List<Exchange> listedExchanges() {
        return keys.stream()
                .map(InstrumentKey::venue)
                .distinct()
                .map(VenueRegistry::exchange)
                .distinct()
                .toList();
    }

    private ExchangeSubscriptions add(Exchange exchange) {
        final ExchangeSubscriptions added = new ExchangeSubscriptions(exchange, wanted(exchange), opener, changes::add);
        exchanges.put(exchange, added);
        return added;
    }

    /** An id that the file moves to another exchange stays with the first, which warns of it: a book must not mix two markets. */
    private Wanted wanted(Exchange exchange) {
        final Set<Integer> elsewhere = exchanges.entrySet().stream()
                .filter(other -> !other.getKey().equals(exchange))
                .flatMap(other -> other.getValue().servedIds().stream())
                .collect(Collectors.toSet());
        final List<Venue> venues = exchange.venues();
        return new Wanted(
                config,
                keys.stream()
                        .filter(key -> venues.contains(key.venue()) && !elsewhere.contains(key.instrumentId()))
                        .toList(),
                released);
    }

    /** The receiver owns the opened groups. */
    void drain(Consumer<Change> receiver) {
        for (Change change = changes.poll(); change != null; change = changes.poll()) {
            receiver.accept(change);
        }
    }

    /** Closing waits for the group's connections. */
    void closeInBackground(FeedFactory.Opened group) {
        thread.execute(group::close);
    }

    Set<Integer> released() {
        return released;
    }

    List<Unserved> unserved() {
        return exchanges.values().stream()
                .flatMap(each -> each.unserved().stream())
                .sorted(Comparator.comparingInt(Unserved::instrument))
                .toList();
    }

    Set<Venue> awaitedVenues() {
        return exchanges.values().stream()
                .flatMap(ExchangeSubscriptions::awaitedVenues)
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        CloseHelper.quietCloseAll(exchanges.values());
        drain(change -> CloseHelper.quietClose(change.opened()));
    }
}
