package io.lockstep.venue;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.process.RetryDelay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one market open. It opens and reopens the market on a thread of its own, so that a slow or unreachable exchange delays no
 * other.
 */
final class MarketSlot implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MarketSlot.class);
    private static final String OPENING = "the market is opening";
    private static final long CLOSE_SECONDS = 10;

    @FunctionalInterface
    interface Opener {
        OpenMarket open(VenueConfig config) throws IOException;
    }

    private final Path directory;
    private final Opener opener;
    private final RetryDelay delay = new RetryDelay();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("venue-market").factory());
    private final AtomicBoolean hasNewSettings = new AtomicBoolean();
    private volatile String exchange;
    private volatile VenueConfig wanted;
    private volatile VenueConfig opened;
    private volatile @Nullable OpenMarket market;
    private volatile String problem = OPENING;

    /** @param exchange empty for a single market that serves all protocols */
    MarketSlot(String exchange, VenueConfig config, Path directory, Opener opener) {
        this.exchange = exchange;
        this.directory = directory;
        this.opener = opener;
        wanted = config;
        opened = config;
    }

    void open() throws IOException {
        opened = wanted;
        market = opener.open(opened);
    }

    void openInBackground() {
        thread.execute(this::tryToOpen);
    }

    private void tryToOpen() {
        try {
            open();
            delay.reset();
            problem = OPENING;
            LOG.info("{} is open, with source {}", this, opened.source());
        } catch (IOException | RuntimeException e) {
            if (thread.isShutdown()) {
                return;
            }
            if (!problem.equals(String.valueOf(e.getMessage()))) {
                problem = String.valueOf(e.getMessage());
                LOG.warn("{} is waiting: {}", this, problem);
            }
            final var _ = thread.schedule(this::tryToOpen, delay.secondsAfter(e), TimeUnit.SECONDS);
        }
    }

    /** The settings apply when the market next opens. An open market keeps its kind of prices, because a jump would trigger stops. */
    void update(String newExchange, VenueConfig config) {
        if (market != null && SyntheticSource.is(config.source()) != SyntheticSource.is(opened.source())) {
            LOG.warn("{} keeps its source {}: {} needs a restart", this, opened.source(), config.source());
            return;
        }
        exchange = newExchange;
        wanted = config;
        hasNewSettings.set(true);
    }

    /** Reopens the market if its settings have gained an instrument. To be called on the venue's thread. */
    void reopenIfOutdated() {
        final OpenMarket outdated = market;
        if (outdated != null
                && hasNewSettings.getAndSet(false)
                && !instruments(opened).containsAll(instruments(wanted))) {
            LOG.info("reopening {} for its new instruments", this);
            market = null;
            thread.execute(outdated::close);
            openInBackground();
        }
    }

    private static Set<String> instruments(VenueConfig config) {
        if (SyntheticSource.is(config.source())) {
            return Set.copyOf(SyntheticSource.extra(config.source()));
        }
        return LiveFeeds.isLive(config.source())
                ? config.symbols().stream()
                        .map(key -> VenueRegistry.instrumentName(key.venue(), key.symbol()))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    String exchange() {
        return exchange;
    }

    String source() {
        return opened.source();
    }

    Path directory() {
        return directory;
    }

    /** Null while the market is not open. */
    @Nullable
    OpenMarket market() {
        return market;
    }

    /** Why the market is not open. */
    String problem() {
        return problem;
    }

    @Override
    public String toString() {
        return exchange.isEmpty() ? "the paper market" : "the paper market of " + exchange;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            final var _ = thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.quietClose(market);
    }
}
