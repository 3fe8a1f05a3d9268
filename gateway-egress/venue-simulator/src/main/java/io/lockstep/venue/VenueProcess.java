package io.lockstep.venue;

import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.DiskMark;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.status.StatusServer;
import io.lockstep.process.wake.Bell;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.LedgerCheckpoint;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.VenueHandlers;
import io.lockstep.venue.server.VenueServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a paper venue and the one thread that drives them. */
public final class VenueProcess implements WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(VenueProcess.class);
    private static final int MAILBOX = 64 * 1024;
    private static final int REQUESTS_PER_ROUND = 256;
    private static final long LONGEST_REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long HARDLY_ANY_ROOM = 32L << 20;

    private final LongSupplier epochNs;
    private final PaperVenue venue;
    private final Bell bell = new Bell();
    private final Mailbox mailbox = new Mailbox(MAILBOX, bell::ring);
    private final VenueServer server;
    private final Player player;
    private final FaultPlan faults;
    private final DiskMark hardlyAnyRoom;
    private final Pulse pulse = new Pulse();
    private final ScheduledExecutorService checkpoints = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("venue-checkpoint").factory());
    private final StatusServer statusServer;
    private boolean finishedTold;
    private long statusNs;
    private volatile VenueStatus status = VenueStatus.NONE;

    /** @throws IOException where the source, the ledger or an address cannot be had; it says what is wrong */
    public VenueProcess(VenueConfig config) throws IOException {
        this(config, FreeSpace.of(Files.createDirectories(config.dataDir())), ProcessClock::epochNs);
    }

    /**
     * @param free on the disk of its ledger
     * @param epochNs the venue's clock, by which it stamps what happens and counts what is asked
     */
    public VenueProcess(VenueConfig config, FreeSpace free, LongSupplier epochNs) throws IOException {
        this.epochNs = epochNs;
        hardlyAnyRoom = new DiskMark(free, HARDLY_ANY_ROOM, 5);
        if (hardlyAnyRoom.look()) {
            throw new NotThereYetException("not enough disk space for the ledger in " + config.dataDir(), null);
        }
        final LivePlayer live = new LivePlayer();
        final boolean isLive = LiveFeeds.isLive(config.source());
        final AtomicReference<PaperVenue> opened = new AtomicReference<>();
        final KnownInstruments known = new KnownInstruments(config.dataDir());
        final FeedFactory.Opened feed = isLive ? openFeed(config, known, live, opened) : null;
        venue = feed == null ? openPlayed(config, known) : opened.get();
        venue.keys(config.keys());
        config.deviations().forEach(deviation -> deviation.plant(venue));
        if (config.checksFunds()) {
            venue.checkFunds();
        }
        final VenueHandlers handlers = new VenueHandlers(venue, config.server(), mailbox);
        config.frontEnds()
                .forEach(frontEnd ->
                        handlers.add(frontEnd.open(venue, config.server(), handlers.marketStreams()::onListener)));
        server = new VenueServer(config.host(), config.port(), handlers);
        if (feed == null) {
            player = played(config);
        } else {
            live.connect(new LivePlayer.Parts(feed, venue, server.handlers().marketStreams()));
            player = live;
        }
        faults = config.server().faults();
        statusServer = new StatusServer(
                config.httpHost(),
                config.httpPort(),
                VenueMetrics.registry(() -> status),
                () -> status,
                () -> !hardlyAnyRoom.isBelow());
        statusServer.watch(free);
        statusServer.livesWhile(pulse::isFelt);
        new AdminApi(venue, faults, new ExchangeEvents(venue, handlers, player.synthetic()), mailbox)
                .addTo(statusServer);
        LOG.info(
                "paper venue started with source {}; status at http://{}:{}/status",
                config.source(),
                config.httpHost(),
                statusServer.port());
        VenueUrls.of(config.host(), server.port(), config.frontEnds()).forEach(line -> LOG.info("{}", line));
        final var _ = checkpoints.scheduleWithFixedDelay(this::advanceCheckpoint, 0, 1, TimeUnit.DAYS);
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
                    opened.set(open(config, known.update(instruments)));
                    return opened.get().marketData();
                },
                listener,
                bell,
                known::inFinestUnits));
    }

    private PaperVenue openPlayed(VenueConfig config, KnownInstruments known) throws IOException {
        final List<FeedInstrument> instruments =
                FeedFactory.rules(config.source(), FeedFactory.instruments(config.source()));
        return open(
                config,
                known.update(instruments.stream().map(known::inFinestUnits).toList()));
    }

    private PaperVenue open(VenueConfig config, List<FeedInstrument> instruments) throws IOException {
        final PaperVenue venue = PaperVenue.open(
                System.nanoTime(),
                epochNs.getAsLong(),
                Listings.withRoom(instruments),
                config.fees(),
                new Latency(config.latency(), config.seed()),
                config.balances(),
                config.dataDir().resolve(VenueLedger.FILE_NAME));
        if (venue.ledger().cutBytes() > 0) {
            LOG.warn(
                    "removed {} bytes of an incomplete last line from {}",
                    venue.ledger().cutBytes(),
                    venue.ledger().file());
        }
        return venue;
    }

    private MarketPlayer played(VenueConfig config) throws IOException {
        final List<FeedInstrument> instruments =
                venue.listings().all().stream().map(Listing::source).toList();
        final FeedProtocol<?> books = FeedAdapter.playback(instruments, FeedSettings.STANDARD, venue.marketData());
        final MarketPlayer made = new MarketPlayer(
                FeedFactory.frames(config.source(), config.seed()),
                books,
                server.handlers().marketStreams(),
                config.speed());
        if (config.startsAtOnce()) {
            made.start(System.nanoTime());
        }
        return made;
    }

    @Override
    public int poll() {
        final long nowNs = System.nanoTime();
        if (nowNs - statusNs > STATUS_NS) {
            statusNs = nowNs;
            lookAround();
        }
        if (hardlyAnyRoom.isBelow()) {
            return 0; // nothing may happen that is not written down; its market stands still, too
        }
        venue.advance(nowNs, epochNs.getAsLong());
        final int work = mailbox.drain(REQUESTS_PER_ROUND) + player.poll(nowNs);
        server.handlers().marketStreams().flush();
        return work;
    }

    private void lookAround() {
        pulse.beat(ProcessClock.epochNs());
        status = VenueStatus.of(venue, server, player, faults);
        if (hardlyAnyRoom.look()) {
            LOG.warn(
                    hardlyAnyRoom.isBelow()
                            ? "the venue is paused: no disk space for its ledger"
                            : "the venue has resumed");
        }
        if (player.isFinished() && !finishedTold) {
            finishedTold = true;
            LOG.info("the source has ended after {} frames", player.frames());
        }
    }

    /** Its latency and its market are timed to a fraction of a millisecond. */
    @Override
    public IdleStrategy idle() {
        return bell.sleeper(this::restNs);
    }

    private long restNs() {
        if (hardlyAnyRoom.isBelow()) {
            return LONGEST_REST_NS;
        }
        final long nowNs = System.nanoTime();
        final long deadlineNs = Math.min(venue.nextDeadlineNs(), nowNs + LONGEST_REST_NS);
        return Math.min(deadlineNs - nowNs, player.restNs(nowNs));
    }

    /** Where clients find it. */
    public int port() {
        return server.port();
    }

    /** Where its owner finds it. */
    public int statusPort() {
        return statusServer.port();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(statusServer, server, player, checkpoints, venue);
    }
}
