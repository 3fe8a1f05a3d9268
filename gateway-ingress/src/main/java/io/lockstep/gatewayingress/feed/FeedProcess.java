package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.StatusServer;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.WriterId;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.LoopDriver;
import io.lockstep.process.wake.Bell;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a market-data gateway and the one thread that drives them. */
public final class FeedProcess implements ClusterLink.Listener, LiveListener, WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(FeedProcess.class);
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int ROOM = 64;

    private final RuntimeDirectory runtime;
    private final LoopDriver driver;
    private final LogWriter writer;
    private final MarketDataWriter market;
    private final ClusterLink link;
    private final FeedFactory.Opened opened;
    private final Pulse pulse = new Pulse();
    private final StatusServer statusServer;
    private final FeedHealthMetrics health;
    private final Definitions definitions;
    private final LostBooks lostBooks;
    private boolean finishedTold;
    private long timerNs;
    private volatile String status = "{}";

    /** @param keys which instruments, and their numbers */
    public FeedProcess(FeedConfig config, List<InstrumentKey> keys) throws IOException {
        final Principals.Principal principal =
                Principals.read(config.principals()).require(config.principal());
        writer = new LogWriter(config.sourceId(), WriterId.draw(), config.windowLength());
        final MarketOrigin origin = FeedOrigin.of(config, keys);
        market = new MarketDataWriter(writer, origin);
        final Bell bell = new Bell();
        final SettledMarket settled = new SettledMarket(market);
        opened = FeedFactory.open(config, keys, settled, this, bell);
        opened.protocol().status().forEach(book -> settled.hear(book.instrument()));
        definitions = new Definitions(writer, settled, opened.instruments());
        lostBooks = new LostBooks(config.sourceId(), id -> opened.protocol().beginAnew(id, ProcessClock.epochNs()));
        market.listen((sequence, id) -> lostBooks.onState(sequence, writer.acknowledged(), id));
        runtime = new RuntimeDirectory("feed");
        driver = LoopDriver.launch(runtime, bell);
        link = new ClusterLink(config.cluster(), principal, driver, this);
        health = new FeedHealthMetrics(opened.protocol(), ProcessClock::epochNs);
        final CollectorRegistry metrics = FeedMetrics.registry(opened.protocol(), market, writer, driver.counters());
        metrics.register(health);
        statusServer =
                new StatusServer(config.httpHost(), config.httpPort(), metrics, () -> status, writer::isConnected);
        statusServer.livesWhile(pulse::isFelt);
        LOG.info(
                "feed of {} (origin {}) runs, status at http://{}:{}/status",
                config.source(),
                origin,
                config.httpHost(),
                statusServer.port());
    }

    @Override
    public int poll() {
        final long nowNs = ProcessClock.epochNs();
        pulse.beat(nowNs);
        int work = link.poll(nowNs) + writer.poll(nowNs, link);
        if (!definitions.poll()) {
            return work; // what the instruments are goes into the log before anything about them
        }
        work += opened.feed().poll(nowNs, writer.hasRoom(ROOM)) + market.poll();
        if (nowNs - timerNs > TIMER_NS) {
            timerNs = nowNs;
            opened.protocol().onTimer(nowNs);
            health.sample();
            status = FeedMetrics.statusJson(
                    opened.protocol(), market, writer, opened.feed().isFinished());
            if (opened.feed().isFinished() && !finishedTold) {
                finishedTold = true;
                LOG.info("the source has ended: {}", opened.protocol().status());
            }
        }
        return work;
    }

    @Override
    public IdleStrategy idle() {
        return driver.idle();
    }

    @Override
    public void onRules(FeedInstrument instrument) {
        definitions.change(instrument);
    }

    /** The protocol, to look at. */
    public FeedProtocol<?> protocol() {
        return opened.protocol();
    }

    @Override
    public void onSessionOpened() {
        market.onSessionOpened();
        writer.onSessionOpened(ProcessClock.epochNs());
    }

    @Override
    public void onSessionLost() {
        writer.onSessionLost();
    }

    @Override
    public void onNewLeader(int memberId) {
        writer.onNewLeader(ProcessClock.epochNs());
    }

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {
        definitions.onMessage(buffer, offset);
        lostBooks.onMessage(buffer, offset);
        writer.onMessage(ProcessClock.epochNs(), buffer, offset);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(statusServer, link, opened, driver, runtime);
    }
}
