package io.lockstep.venue;

import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.wake.Bell;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.LedgerCheckpoint;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.VenueHandlers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One market of the paper venue: its source, books, accounts, ledger and faults. Any thread may open it; the venue's then drives it. */
final class OpenMarket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenMarket.class);
    private static final int MAILBOX = 64 * 1024;
    private static final int REQUESTS_PER_ROUND = 256;

    /** Opens a recorded or synthetic source. */
    @FunctionalInterface
    interface FrameOpener {
        FrameSource open(VenueConfig config) throws IOException;
    }

    private final Path directory;
    private final LongSupplier epochNs;
    private final Bell bell;
    private final Mailbox mailbox;
    private final PaperVenue venue;
    private final VenueHandlers handlers;
    private final Player player;
    private final FaultPlan faults;
    private final List<SkippedInstrument> skipped;
    private final ScheduledExecutorService checkpoints = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("venue-checkpoint").factory());

    /** Waits for the trading rules of a live source. */
    OpenMarket(String exchange, VenueConfig config, Path directory, FrameOpener frames, LongSupplier epochNs, Bell bell)
            throws IOException {
        this.directory = Files.createDirectories(directory);
        this.epochNs = epochNs;
        this.bell = bell;
        mailbox = new Mailbox(MAILBOX, bell::ring);
        faults = config.server().faults();
        final AtomicReference<PaperVenue> opened = new AtomicReference<>();
        final KnownInstruments known = new KnownInstruments(directory);
        final LivePlayer live = new LivePlayer(known);
        final FeedFactory.Opened feed =
                LiveFeeds.isLive(config.source()) ? openFeed(config, known, live, opened) : null;
        final List<FeedInstrument> recorded =
                feed == null ? playedRules(FeedFactory.ofOneExchange(config.source(), exchange), known) : List.of();
        venue = feed == null ? open(config, known.update(recorded)) : opened.get();
        try {
            handlers = serve(config);
            player = feed == null ? played(config, frames, recorded) : live;
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(feed, venue);
            throw e;
        }
        skipped = feed == null ? List.of() : SkippedInstrument.of(config.source(), config.symbols(), feed, true);
        skipped.forEach(each -> LOG.error("{} of {} is skipped: {}", each.symbol(), each.venue(), each.reason()));
        if (feed != null) {
            live.connect(new LivePlayer.Parts(feed, venue, handlers.marketStreams()));
        }
        final var _ = checkpoints.scheduleWithFixedDelay(this::advanceCheckpoint, 0, 1, TimeUnit.DAYS);
    }

    private VenueHandlers serve(VenueConfig config) {
        venue.keys(config.keys());
        config.deviations().forEach(deviation -> deviation.plant(venue));
        if (config.checksFunds()) {
            venue.checkFunds();
        }
        final VenueHandlers made = new VenueHandlers(venue, config.server(), mailbox);
        config.frontEnds()
                .forEach(frontEnd -> made.add(frontEnd.open(venue, config.server(), made.marketStreams()::onListener)));
        return made;
    }

    private void advanceCheckpoint() {
        try {
            LedgerCheckpoint.advance(
                    venue.ledger().file(), venue.listings(), venue.ledger().latestNs());
        } catch (IOException e) {
            LOG.warn("cannot write the ledger's checkpoint, so the next start takes longer: {}", e.getMessage());
        }
    }

    /** The exchange decides which instruments there are, and then the venue can be opened. */
    private FeedFactory.Opened openFeed(
            VenueConfig config, KnownInstruments known, LiveListener listener, AtomicReference<PaperVenue> opened)
            throws IOException {
        return LiveFeeds.open(new LiveFeeds.Plan(
                config.source(),
                config.live(),
                config.symbols(),
                FeedSettings.STANDARD,
                instruments -> {
                    opened.set(open(config, known.updateSupported(instruments)));
                    return opened.get().marketData();
                },
                listener,
                bell,
                each -> KnownInstruments.problem(each).isEmpty() ? known.inFinestUnits(each) : each));
    }

    /** With the source's own symbols and contracts, which its frames use. */
    private static List<FeedInstrument> playedRules(String source, KnownInstruments known) throws IOException {
        return FeedFactory.rules(source, FeedFactory.instruments(source)).stream()
                .map(known::inFinestUnits)
                .toList();
    }

    private PaperVenue open(VenueConfig config, List<FeedInstrument> instruments) throws IOException {
        final PaperVenue venue = PaperVenue.open(
                System.nanoTime(),
                epochNs.getAsLong(),
                Listings.withRoom(instruments),
                config.fees(),
                new Latency(config.latency(), config.seed()),
                config.balances(),
                directory.resolve(VenueLedger.FILE_NAME));
        if (venue.ledger().cutBytes() > 0) {
            LOG.warn(
                    "removed {} bytes of an incomplete last line from {}",
                    venue.ledger().cutBytes(),
                    venue.ledger().file());
        }
        return venue;
    }

    private MarketPlayer played(VenueConfig config, FrameOpener frames, List<FeedInstrument> instruments)
            throws IOException {
        final FeedProtocol<?> books = FeedAdapter.playback(instruments, FeedSettings.STANDARD, venue.marketData());
        final MarketPlayer made =
                new MarketPlayer(frames.open(config), books, handlers.marketStreams(), config.speed());
        if (config.startsAtOnce()) {
            made.start(System.nanoTime());
        }
        return made;
    }

    int poll() {
        final long nowNs = System.nanoTime();
        venue.advance(nowNs, epochNs.getAsLong());
        final int work = mailbox.drain(REQUESTS_PER_ROUND) + player.poll(nowNs);
        handlers.marketStreams().flush();
        return work;
    }

    /** The time until its next timer or frame, up to a limit. */
    long restNs(long nowNs, long limitNs) {
        return Math.min(Math.min(venue.nextDeadlineNs(), nowNs + limitNs) - nowNs, player.restNs(nowNs));
    }

    PaperVenue venue() {
        return venue;
    }

    VenueHandlers handlers() {
        return handlers;
    }

    Player player() {
        return player;
    }

    List<SkippedInstrument> skipped() {
        return skipped;
    }

    FaultPlan faults() {
        return faults;
    }

    @Override
    public void close() {
        handlers.setMaintenance(true);
        CloseHelper.quietCloseAll(player, checkpoints, venue);
    }
}
