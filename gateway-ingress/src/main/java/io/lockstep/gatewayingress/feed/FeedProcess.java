package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.WriterId;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.LoopDriver;
import io.lockstep.process.status.StatusSampler;
import io.lockstep.process.status.StatusServer;
import io.lockstep.process.wake.Bell;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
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
    private final SettledMarket settled;
    private final MarketFilter filter;
    private final CellSubscriptions subscriptions;
    /** Instruments of one exchange that were opened together, with their own connections. */
    private final List<FeedFactory.Opened> groups = new ArrayList<>();
    /** Those of the groups; the status server reads them. */
    private final List<FeedProtocol<?>> protocols = new CopyOnWriteArrayList<>();

    private final Pulse pulse = new Pulse();
    private final StatusSampler sampler;
    private final StatusServer statusServer;
    private final FeedHealthMetrics health;
    private final Definitions definitions;
    private final LostBooks lostBooks;
    /** The number of groups whose instruments the engine knows. */
    private int definedGroups;

    private boolean finishedTold;
    private long timerNs;
    private volatile FeedProcessStatus status = FeedProcessStatus.STARTING;

    /** @param isLive whether a live account trades on the prices, so that only exchanges are accepted as sources */
    FeedProcess(FeedConfig config, CellSubscriptions.Inputs inputs, boolean isLive) throws IOException {
        final Principals.Principal principal;
        try {
            principal = config.principals().read().require(config.principal());
        } catch (IOException e) {
            throw NotThereYetException.ifTransient(e);
        }
        writer = new LogWriter(config.sourceId(), WriterId.draw(), config.windowLength());
        final List<InstrumentKey> keys = inputs.instruments().get();
        market = new MarketDataWriter(writer);
        final Bell bell = new Bell();
        settled = new SettledMarket(market);
        filter = new MarketFilter(settled, config.fullRecording(), market::isConflating, this::resynchronise);
        definitions = new Definitions(writer, settled, List.of());
        definitions.onSuspect(this::refreshRules);
        subscriptions = new CellSubscriptions(config, inputs, (current, source, some) -> {
            if (isLive) {
                FeedOrigin.requireExchange(current, some);
            }
            return FeedFactory.open(current, source, some, filter, this, bell);
        });
        subscriptions.drain(this::apply);
        definedGroups = groups.size();
        lostBooks = new LostBooks(config.sourceId(), this::resynchronise);
        market.listen((sequence, id) -> lostBooks.onState(sequence, writer.acknowledged(), id));
        runtime = new RuntimeDirectory("feed");
        driver = LoopDriver.launch(runtime, bell);
        link = new ClusterLink(config.cluster(), principal, driver, this);
        health = new FeedHealthMetrics(protocols, ProcessClock::epochNs);
        final CollectorRegistry metrics = FeedMetrics.registry(protocols, market, writer, driver.counters());
        sampler = new StatusSampler(this::sampleStatus, bell::ring, ProcessClock::epochNs);
        metrics.register(new Collector() {
            @Override
            public List<MetricFamilySamples> collect() {
                return sampler.fresh(health::collect).get();
            }
        });
        statusServer = new StatusServer(
                config.httpHost(), config.httpPort(), metrics, sampler.fresh(() -> status), this::isReady);
        statusServer.livesWhile(pulse::isFelt);
        LOG.info(
                "feed started with source {} (origin {}), status at http://{}:{}/status",
                String.join(", ", config.sourcesOf(keys)),
                FeedOrigin.of(config, keys),
                config.httpHost(),
                statusServer.port());
    }

    /** One exchange suffices, so that another's outage does not hold up the deployment. */
    private boolean isReady() {
        return writer.isConnected()
                && (!protocols.isEmpty() || subscriptions.unserved().isEmpty());
    }

    private void apply(CellSubscriptions.Change change) {
        Optional.ofNullable(change.closed()).ifPresent(this::remove);
        Optional.ofNullable(change.opened()).ifPresent(group -> add(group, change.origin()));
    }

    private void add(FeedFactory.Opened group, MarketOrigin origin) {
        group.instruments().forEach(each -> market.setOrigin(each.instrumentId(), origin));
        group.protocol().status().forEach(book -> settled.hear(book.instrument()));
        definitions.add(group.instruments());
        groups.add(group);
        protocols.add(group.protocol());
        LOG.info("subscribed to {} (origin {})", symbols(group), origin);
    }

    private void remove(FeedFactory.Opened group) {
        definedGroups -= groups.indexOf(group) < definedGroups ? 1 : 0;
        groups.remove(group);
        protocols.remove(group.protocol());
        group.instruments().forEach(each -> filter.feedState(each.instrumentId(), FeedState.STALE));
        subscriptions.closeInBackground(group);
        LOG.info("unsubscribed from {}", symbols(group));
    }

    private static List<String> symbols(FeedFactory.Opened group) {
        return group.instruments().stream()
                .map(each -> VenueRegistry.instrumentName(each.venue(), each.symbol()))
                .toList();
    }

    private void refreshRules(int instrumentId) {
        groups.stream()
                .filter(group -> group.protocol().status(instrumentId) != null)
                .forEach(group -> group.feed().refreshRules());
    }

    private void resynchronise(int instrumentId) {
        for (final FeedProtocol<?> protocol : protocols) {
            if (protocol.status(instrumentId) != null) {
                protocol.beginAnew(instrumentId, ProcessClock.epochNs());
            }
        }
    }

    @Override
    public int poll() {
        final long nowNs = ProcessClock.epochNs();
        pulse.beat(nowNs);
        filter.onTime(nowNs);
        int work = link.poll(nowNs) + writer.poll(nowNs, link);
        if (!definitions.poll()) {
            return work; // what the instruments are goes into the log before anything about them
        }
        for (int i = 0; i < definedGroups; i++) {
            work += groups.get(i).feed().poll(nowNs, writer.hasRoom(ROOM));
        }
        filter.endBatch();
        work += market.poll() + writer.poll(nowNs, link);
        if (nowNs - timerNs > TIMER_NS) {
            timerNs = nowNs;
            onTimer(nowNs);
        }
        sampler.poll(nowNs);
        return work;
    }

    private void onTimer(long nowNs) {
        definedGroups = definitions.isIdle() ? groups.size() : definedGroups;
        filter.release(subscriptions.released());
        subscriptions.drain(this::apply);
        protocols.subList(0, definedGroups).forEach(protocol -> protocol.onTimer(nowNs));
        filter.onTimer();
    }

    private void sampleStatus() {
        health.sample(subscriptions.awaitedVenues());
        final boolean isFinished = !groups.isEmpty()
                && groups.stream().allMatch(each -> each.feed().isFinished());
        status = FeedProcessStatus.of(protocols, market, writer, isFinished, subscriptions.unserved());
        if (isFinished && !finishedTold) {
            finishedTold = true;
            LOG.info("the source has ended: {}", FeedMetrics.books(protocols));
        }
    }

    @Override
    public IdleStrategy idle() {
        return driver.idle();
    }

    @Override
    public void onRules(FeedInstrument instrument) {
        definitions.change(instrument);
    }

    @Override
    public Optional<FeedInstrument> standIn(InstrumentKey key) {
        return definitions.standIns().find(key);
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
        if (filter.onMessage(buffer, offset)) {
            writer.allowBatches(); // needs come only at a level at which all members read batches
        }
        writer.onMessage(ProcessClock.epochNs(), buffer, offset);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(subscriptions, statusServer, link);
        CloseHelper.quietCloseAll(groups);
        CloseHelper.quietCloseAll(driver, runtime);
    }
}
