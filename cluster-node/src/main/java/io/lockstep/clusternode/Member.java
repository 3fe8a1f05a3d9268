package io.lockstep.clusternode;

import io.aeron.AeronCounters;
import io.aeron.cluster.service.Cluster;
import io.lockstep.clusternode.access.Attachments;
import io.lockstep.clusternode.access.CodeStore;
import io.lockstep.clusternode.maintenance.Maintenance;
import io.lockstep.clusternode.maintenance.ReaderPositions;
import io.lockstep.clusternode.maintenance.Retention;
import io.lockstep.clusternode.maintenance.Snapshots;
import io.lockstep.clusternode.monitoring.EngineWatchdog;
import io.lockstep.clusternode.monitoring.MemberMetrics;
import io.lockstep.clusternode.monitoring.NodeCounters;
import io.lockstep.clusternode.peers.LeaderClockWatch;
import io.lockstep.clusternode.peers.LogGapDetector;
import io.lockstep.clusternode.repair.Scrubber;
import io.lockstep.clusternode.repair.SegmentSource;
import io.lockstep.clusternode.service.EngineService;
import io.lockstep.clusternode.service.HashReporter;
import io.lockstep.clusternode.storage.AppliedEntry;
import io.lockstep.clusternode.storage.LogFingerprint;
import io.lockstep.clusternode.storage.LogLayout;
import io.lockstep.clusternode.storage.LogTerms;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.log.DurableLog;
import io.lockstep.process.log.LogReaders;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.redundancy.Takeover;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.status.StatusServer;
import io.lockstep.process.supervision.AnnouncedRestarts;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.headline.TradingStatus;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyFolder;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A whole member: node, engine, hash reports, metrics and watchdog. */
public final class Member implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);

    private final NodeConfig config;
    private final NodeState state = new NodeState();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final KeptStrategies kept;
    private final StrategyFolder strategies;
    private final HashReporter reporter;
    private final Node node;
    private final NodeCounters counters;
    private final EngineWatchdog health;
    private final Maintenance upkeep;
    private final Scrubber scrubber;
    private final LogGapDetector leftBehind;
    private final LeaderClockWatch clockWatch;
    private final StatusServer statusServer;

    public Member(NodeConfig config) throws IOException {
        this(config, NodeEnvironment.REAL);
    }

    /** One that is shown other surroundings than the machine's. */
    public Member(NodeConfig config, NodeEnvironment surroundings) throws IOException {
        this.config = config;

        reporter = new HashReporter(config, state);
        fetchAttachments();
        kept = new KeptStrategies(config.dataDir());
        strategies = new StrategyFolder(config.strategies(), kept, LOG::warn);
        final EngineService engine = new EngineService(config.id(), strategies, reporter, state);
        node = new Node(
                config,
                principals -> {
                    openEntryMarker();
                    return surroundings.around(engine.closing(principals::isRevoked), state);
                },
                stopped::countDown,
                surroundings,
                state);
        counters = node.counters();
        reporter.start(node.aeronDirectory(), node.login());
        node.peers().start(counters::takesPart, stopped::countDown);
        health = new EngineWatchdog(state, counters, config.stallTimeoutNs(), stopped::countDown);
        final FreeSpace free =
                surroundings.disk(config.dataDir(), config.upkeep().warnBelow());
        upkeep = new Maintenance(
                config,
                node.data(),
                state,
                counters,
                reporter,
                free,
                new Retention(config, node.data(), node::connectToArchive),
                stopped::countDown);
        node.peers().reportSnapshot(this::snapshotPosition);
        leftBehind = new LogGapDetector(config, node.data(), counters::takesPart, stopped::countDown);
        scrubber = new Scrubber(
                config,
                true,
                node.data(),
                upkeep::forcedPosition,
                node::connectToArchive,
                state.suspects(),
                stopped::countDown);
        final CollectorRegistry metrics = MemberMetrics.registry(state, counters, upkeep, node.logSync());
        metrics.register(scrubber);
        statusServer = new StatusServer(
                config.httpHost(),
                config.members().get(config.id()).httpPort(),
                metrics,
                this::status,
                health::isHealthy);
        statusServer.watch(free);
        statusServer.show(Takeover.ROUTE, _ -> StatusJson.write(node.peers().takeover(free.bytes())));
        addRoutes();
        clockWatch = new LeaderClockWatch(config, () -> state.role() == Cluster.Role.LEADER, stopped::countDown);
        LOG.info("member {} runs, status at http://{}:{}/status", config.id(), config.httpHost(), statusServer.port());
    }

    private void addRoutes() {
        statusServer.warnOf(() -> String.join("\n", scrubber.damage()));
        statusServer.route(MemberFiles.SEGMENTS, SegmentSource.endpoint(node.data(), node.principals()::current));
        statusServer.warnOf(upkeep.forecast()::warning);
        statusServer.warnOf(() -> String.join("\n", node.peers().differences()));
        statusServer.route(ReaderPositions.ROUTE, upkeep.readers()::handle);
        new CodeStore(strategies, config.dataDir(), config.backup() != null, state::deployedBots)
                .endpoints(node.principals()::current, state::cellIdentity)
                .forEach(statusServer::route);
        statusServer.show(DurableLog.ROUTE, _ -> Long.toString(node.logSync().durablePosition()));
        statusServer.show(DeployedBots.ROUTE, _ -> StatusJson.write(state.deployedBots()));
        statusServer.show(
                AnnouncedRestarts.ROUTE,
                _ -> StatusJson.write(AnnouncedRestarts.read(node.data().path())));
        statusServer.route(TradingStatus.ROUTE, exchange -> {
            final Optional<String> json = state.tradingMetrics().status().map(StatusJson::write);
            StatusServer.answer(exchange, json.isPresent() ? 200 : 503, "application/json", json.orElse("{}"));
        });
        statusServer.show(LogReaders.ROUTE, _ -> StatusJson.write(LogReaders.of(counters.reader())));
        statusServer.show("/snapshots", _ -> Snapshots.list(node.clusterDirectory()));
        statusServer.livesWhile(health::isAlive);
        statusServer.show(LogFingerprint.ROUTE, position -> LogFingerprint.answer(position, node.data()));
        statusServer.show(LogLayout.ROUTE, _ -> LogLayout.of(node.data()).text());
        statusServer.show(LogTerms.ROUTE, _ -> LogTerms.text(node.clusterDirectory()));
    }

    /** Fetches what was deployed, applied or quarantined while this member was down. */
    private void fetchAttachments() throws IOException {
        if (config.members().count() > 1 && Files.isDirectory(config.dataDir().resolve("archive"))) {
            Attachments.fetch(config, config.principal(), config.dataDir(), LOG::warn);
            try {
                AppliedCopy.latest(config.members().seenFrom(config.id()), config.principal())
                        .storeInFileIfLater(config.dataDir().resolve(AppliedCopy.FILE_NAME));
            } catch (IOException e) { // a member must also start on a full disk
                LOG.warn("cannot store the applied deployment file: {}", e.toString());
            }
        }
    }

    private void openEntryMarker() {
        try {
            final AppliedEntry last = state.entryMarker().open(config.dataDir());
            final Quarantine quarantine = kept.quarantineAt(last.position(), last.timeNs());
            if (last.isUnfinished() && (quarantine == null || !quarantine.faults(last.strategyId()))) {
                LOG.warn("the previous run ended in {}", last.advice());
            }
        } catch (IOException e) { // a member must also start on a full disk
            LOG.warn("cannot record the entry in progress: {}", e.toString());
        }
    }

    private MemberStatus status() {
        return new MemberStatus(
                config.id(),
                CellIdentity.format(state.cellIdentity()),
                counters.takesPart() ? MemberStatus.Role.valueOf(state.role().name()) : MemberStatus.Role.JOINING,
                counters.commitPosition(),
                counters.id(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID),
                counters.value(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID),
                counters.value(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID),
                state.position(),
                state.inputCount(),
                HexFormat.of().toHexDigits(state.hash()),
                state.openOrders(),
                state.agreed(),
                state.contradicted(),
                state.snapshots(),
                upkeep.latestSnapshot().position(),
                upkeep.logBegin(),
                upkeep.compressedEnd(),
                upkeep.forecast().daysLeft(),
                upkeep.forecast().fillsSoon(),
                state.diskOfCell().name(),
                state.failure() != null,
                strategies.ids(),
                kept.quarantines().names(),
                scrubber.damage());
    }

    public NodeState state() {
        return state;
    }

    /** The first of Aeron's counters of a type; -1 where there is none. Not to be asked once it is closed. */
    public long counter(int typeId) {
        return counters.value(typeId);
    }

    /** Of the log, where the last snapshot was taken that this member has whole; 0 where it has none. */
    public long snapshotPosition() {
        return upkeep.latestSnapshot().position();
    }

    /** Position where the log begins that it has on its own disk. */
    public long logBegin() {
        return upkeep.logBegin();
    }

    /** The position up to which its log is compressed. */
    public long compressedEnd() {
        return upkeep.compressedEnd();
    }

    /** Waits until a part of the member has stopped by itself; false after the limit. */
    public boolean awaitStop(long limitNs) throws InterruptedException {
        return stopped.await(limitNs, TimeUnit.NANOSECONDS);
    }

    /** Why it stopped by itself; null where it did not, or the reason is not the engine's. */
    public @Nullable Throwable failure() {
        return state.failure();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clockWatch, statusServer, leftBehind, health, scrubber, upkeep, reporter, node);
    }
}
