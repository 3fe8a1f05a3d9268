package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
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
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;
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
    /** The instruments of the start, and then each group that was added later, with its own connections. */
    private final List<FeedFactory.Opened> groups = new ArrayList<>();
    /** The watcher's own list of them, which includes the pending changes. */
    private final List<FeedFactory.Opened> watched = new ArrayList<>();
    /** Those of the groups; the status server reads them. */
    private final List<FeedProtocol<?>> protocols = new CopyOnWriteArrayList<>();
    /** Prepared by the watcher, and not yet taken by the feed's thread. */
    private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

    private record Change(FeedFactory.@Nullable Opened closed, FeedFactory.@Nullable Opened opened) {}

    private final ScheduledExecutorService watcherThread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("cell-file").factory());
    private final Pulse pulse = new Pulse();
    private final StatusSampler sampler;
    private final StatusServer statusServer;
    private final FeedHealthMetrics health;
    private final Definitions definitions;
    private final LostBooks lostBooks;
    /** The number of groups whose instruments the engine knows. */
    private int definedGroups = 1;

    private boolean finishedTold;
    private long timerNs;
    private volatile Set<Integer> released = Set.of();
    private volatile FeedProcessStatus status = FeedProcessStatus.STARTING;

    /**
     * @param keys the instruments to start with
     * @param cellFile reads the current instruments; called once a second
     * @param releasedIds reads those of them that pair lists no longer need
     */
    public FeedProcess(
            FeedConfig config,
            List<InstrumentKey> keys,
            Supplier<List<InstrumentKey>> cellFile,
            Supplier<Set<Integer>> releasedIds)
            throws IOException {
        final Principals.Principal principal = config.principals().read().require(config.principal());
        writer = new LogWriter(config.sourceId(), WriterId.draw(), config.windowLength());
        final MarketOrigin origin = FeedOrigin.of(config, keys);
        market = new MarketDataWriter(writer, origin);
        final Bell bell = new Bell();
        settled = new SettledMarket(market);
        filter = new MarketFilter(settled, config.fullRecording(), market::isConflating, this::resynchronise);
        definitions = new Definitions(writer, settled, List.of());
        definitions.onSuspect(this::refreshRules);
        add(FeedFactory.open(config, keys, filter, this, bell));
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
                config.httpHost(), config.httpPort(), metrics, sampler.fresh(() -> status), writer::isConnected);
        statusServer.livesWhile(pulse::isFelt);
        LOG.info(
                "feed started with source {} (origin {}), status at http://{}:{}/status",
                config.source(),
                origin,
                config.httpHost(),
                statusServer.port());
        final InstrumentWatcher<FeedFactory.Opened> watcher =
                new InstrumentWatcher<>(running(config, keys), cellFile, FeedProcess::instrumentIds, more -> {
                    if (FeedOrigin.of(config, more) != origin) {
                        throw new IOException("source " + config.source() + " does not serve " + more
                                + " from the same origin, " + origin);
                    }
                    return requireListed(FeedFactory.open(config, more, filter, this, bell), more);
                });
        watched.addAll(groups);
        final var _ = watcherThread.scheduleWithFixedDelay(() -> watch(watcher, releasedIds), 1, 1, TimeUnit.SECONDS);
    }

    /** An exchange may not list a market while it is closed. The watcher then requests it again. */
    private List<InstrumentKey> running(FeedConfig config, List<InstrumentKey> keys) {
        final List<Integer> listed = instrumentIds(groups.getFirst());
        return keys.stream()
                .filter(key -> listed.contains(key.instrumentId()) || !LiveFeeds.isLive(config.source()))
                .toList();
    }

    /** A group is replaced only once its successor has its trading rules, so that the other instruments pause briefly. */
    private void watch(InstrumentWatcher<FeedFactory.Opened> watcher, Supplier<Set<Integer>> releasedIds) {
        try {
            final Set<Integer> ids = releasedIds.get();
            watcher.release(ids);
            final List<FeedFactory.Opened> affected = ids.equals(released) ? List.of() : List.copyOf(watched);
            released = ids;
            for (final FeedFactory.Opened group : affected) {
                final List<Integer> members = instrumentIds(group);
                if (watcher.isMostlyReleased(members)) {
                    request(new Change(group, watcher.reopen(members)));
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot unsubscribe from the pairs that were dropped: {}", e.getMessage());
        }
        Optional.ofNullable(watcher.check()).ifPresent(group -> request(new Change(null, group)));
    }

    private static List<Integer> instrumentIds(FeedFactory.Opened group) {
        return group.instruments().stream().map(FeedInstrument::instrumentId).toList();
    }

    private void request(Change change) {
        watched.remove(change.closed());
        Optional.ofNullable(change.opened()).ifPresent(watched::add);
        changes.add(change);
    }

    /** The watcher then retries: a paper venue lists a new instrument only once it has reopened. */
    private static FeedFactory.Opened requireListed(FeedFactory.Opened group, List<InstrumentKey> keys)
            throws IOException {
        if (group.instruments().isEmpty()) {
            group.close();
            throw new IOException("the source lists none of " + keys);
        }
        return group;
    }

    private void add(FeedFactory.Opened group) {
        group.protocol().status().forEach(book -> settled.hear(book.instrument()));
        definitions.add(group.instruments());
        groups.add(group);
        protocols.add(group.protocol());
    }

    private void remove(FeedFactory.Opened group) {
        definedGroups -= groups.indexOf(group) < definedGroups ? 1 : 0;
        groups.remove(group);
        protocols.remove(group.protocol());
        group.instruments().forEach(each -> filter.feedState(each.instrumentId(), FeedState.STALE));
        watcherThread.execute(group::close); // it waits for its connections
        LOG.info("unsubscribed from {}", symbols(group));
    }

    private static List<String> symbols(FeedFactory.Opened group) {
        return group.instruments().stream().map(FeedInstrument::symbol).toList();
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
        filter.release(released);
        final Change change = changes.poll();
        if (change != null && change.closed() != null) {
            remove(change.closed());
        }
        if (change != null && change.opened() != null) {
            add(change.opened());
            LOG.info("added {} from the cell file", symbols(change.opened()));
        }
        protocols.subList(0, definedGroups).forEach(protocol -> protocol.onTimer(nowNs));
        filter.onTimer();
    }

    private void sampleStatus() {
        health.sample();
        final boolean isFinished = groups.stream().allMatch(each -> each.feed().isFinished());
        status = FeedProcessStatus.of(protocols, market, writer, isFinished);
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
        watcherThread.shutdownNow();
        CloseHelper.quietCloseAll(statusServer, link);
        CloseHelper.quietCloseAll(groups);
        changes.forEach(change -> CloseHelper.quietClose(change.opened()));
        CloseHelper.quietCloseAll(driver, runtime);
    }
}
