package io.lockstep.venue;

import io.lockstep.process.DiskMark;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.status.StatusServer;
import io.lockstep.process.wake.Bell;
import io.lockstep.venue.server.VenueServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a paper venue and the one thread that drives them. */
public final class VenueProcess implements WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(VenueProcess.class);
    private static final int ADMIN_REQUESTS = 256;
    private static final long LONGEST_REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long HARDLY_ANY_ROOM = 32L << 20;

    private final Bell bell = new Bell();
    private final Mailbox adminRequests = new Mailbox(ADMIN_REQUESTS, bell::ring);
    private final Markets markets;
    private final VenueServer server;
    private final DiskMark hardlyAnyRoom;
    private final Pulse pulse = new Pulse();
    private final StatusServer statusServer;
    private boolean finishedTold;
    private long statusNs;
    private volatile VenueStatus status = VenueStatus.of(List.of());

    /** @throws IOException where the source, the ledger or an address cannot be had; it says what is wrong */
    public VenueProcess(VenueConfig config) throws IOException {
        this(config, FreeSpace.of(Files.createDirectories(config.dataDir())), ProcessClock::epochNs);
    }

    /**
     * @param free on the disk of its ledger
     * @param epochNs the venue's clock, by which it stamps what happens and counts what is asked
     */
    public VenueProcess(VenueConfig config, FreeSpace free, LongSupplier epochNs) throws IOException {
        hardlyAnyRoom = new DiskMark(free, HARDLY_ANY_ROOM, 5);
        if (hardlyAnyRoom.look()) {
            throw new NotThereYetException("not enough disk space for the ledger in " + config.dataDir(), null);
        }
        markets = new Markets(config, epochNs, bell);
        try {
            server = new VenueServer(config.host(), config.port(), markets);
        } catch (IOException e) {
            markets.close();
            throw e;
        }
        statusServer = new StatusServer(
                config.httpHost(),
                config.httpPort(),
                VenueMetrics.registry(() -> status),
                () -> status,
                () -> !hardlyAnyRoom.isBelow() && markets.slots().stream().anyMatch(slot -> slot.market() != null));
        statusServer.watch(free);
        statusServer.livesWhile(pulse::isFelt);
        new AdminApi(markets, adminRequests).addTo(statusServer);
        LOG.info(
                "paper venue started with source {}; status at http://{}:{}/status",
                markets.slots().stream().map(MarketSlot::source).distinct().collect(Collectors.joining(", ")),
                config.httpHost(),
                statusServer.port());
        VenueUrls.of(config.host(), server.port(), config.frontEnds()).forEach(line -> LOG.info("{}", line));
    }

    Markets markets() {
        return markets;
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
        int work = 0;
        for (final MarketSlot slot : markets.slots()) {
            final OpenMarket market = slot.market();
            work += market == null ? 0 : market.poll();
        }
        return work + adminRequests.drain(ADMIN_REQUESTS);
    }

    private void lookAround() {
        pulse.beat(ProcessClock.epochNs());
        markets.slots().forEach(MarketSlot::reopenIfOutdated);
        status = VenueStatus.of(markets.slots());
        if (hardlyAnyRoom.look()) {
            LOG.warn(
                    hardlyAnyRoom.isBelow()
                            ? "the venue is paused: no disk space for its ledger"
                            : "the venue has resumed");
        }
        if (status.isFinished() && !finishedTold) {
            finishedTold = true;
            LOG.info("the source has ended after {} frames", status.frames());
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
        long restNs = LONGEST_REST_NS;
        for (final MarketSlot slot : markets.slots()) {
            final OpenMarket market = slot.market();
            restNs = market == null ? restNs : market.restNs(nowNs, restNs);
        }
        return restNs;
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
        CloseHelper.quietCloseAll(statusServer, server, markets);
    }
}
