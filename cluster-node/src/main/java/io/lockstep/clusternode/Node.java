package io.lockstep.clusternode;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterClock;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.security.CredentialsSupplier;
import io.lockstep.clusternode.access.MemberAccess;
import io.lockstep.clusternode.access.PrincipalsFile;
import io.lockstep.clusternode.aeron.AeronVersionCheck;
import io.lockstep.clusternode.aeron.ArchivingDriver;
import io.lockstep.clusternode.aeron.DeadLeaderDetector;
import io.lockstep.clusternode.aeron.ElectionGuards;
import io.lockstep.clusternode.aeron.EngineWakeUps;
import io.lockstep.clusternode.aeron.LogEndNotice;
import io.lockstep.clusternode.aeron.LogSync;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.config.PortCheck;
import io.lockstep.clusternode.config.ThreadMode;
import io.lockstep.clusternode.monitoring.NodeCounters;
import io.lockstep.clusternode.peers.PeerMonitor;
import io.lockstep.clusternode.repair.StartCheck;
import io.lockstep.clusternode.service.EngineService;
import io.lockstep.clusternode.service.SupersededSnapshots;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.clusternode.storage.LogLengths;
import io.lockstep.codecs.BootId;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.PatientAeron;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.wake.Bell;
import io.lockstep.statemachine.engine.Levels;
import java.io.File;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a member, in the order they start: media driver, archive, consensus module, service. */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    /**
     * One socket sends the log to all followers. Packets that wait for a dead neighbour's ARP reply can fill a default buffer, and block the
     * others. This is Linux's default maximum, which it doubles.
     */
    private static final int SEND_BUFFER_LENGTH = 212_992;

    /** Control messages between a member's own parts. */
    public static final String LOCAL_CONTROL = "aeron:ipc?term-length=64k";

    /** For votes, terms and the catalog, whatever the durability: they are written rarely, and never for an input. */
    private static final int ALWAYS_FSYNC = 1;

    private static final int CONTROL_TERM_LENGTH = 64 * 1024;
    private static final int TERM_LENGTH = 1024 * 1024;

    /** So many messages are taken at once where they wait: with each such batch a member goes to its disk and to the others once. */
    private static final int BATCH = 256;

    /** With less room the archive begins no recording, and a member ends that needs one: for an election, or a snapshot. */
    public static final long LEAST_SPACE = 16 << 20;

    /**
     * How often the driver clears away what has ended, which takes it three looks. Until then the leader cannot send its log anew to a
     * member whose first try to catch up has failed ("clashing sessionId").
     */
    private static final long CLEAR_AWAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeConfig config;
    private final NodeEnvironment environment;
    private final PrincipalsFile principals;
    private final MemberAccess access;
    private final PeerMonitor peers;
    private final NodeErrors errors;
    private final RuntimeDirectory runtime;
    private final DataDirectory data;
    private final LogEndMarkers marks;
    private final ElectionGuards guards;
    private final LogEndNotice logEnd;
    private final ArchivingDriver driver;

    /** Wakes the thread that drives the media driver. */
    private final Bell bell = new Bell();

    private final EngineWakeUps wakeUps = new EngineWakeUps(bell);

    private final ConsensusModule consensusModule;
    private final ClusteredServiceContainer container;
    private final DeadLeaderDetector deadLeader;
    private final NodeCounters counters;
    private final LogSync logSync;

    /**
     * Starts a member on the machine as it is.
     *
     * @param service what the cluster replicates
     * @param onTermination called when a part stops by itself: the member must be closed then
     */
    public Node(NodeConfig config, ClusteredService service, Runnable onTermination) throws IOException {
        this(config, _ -> service, onTermination, NodeEnvironment.REAL, new NodeState());
    }

    Node(
            NodeConfig config,
            Function<PrincipalsFile, ClusteredService> service,
            Runnable onTermination,
            NodeEnvironment surroundings,
            NodeState state)
            throws IOException {
        this.config = config;
        environment = surroundings;

        final Deque<AutoCloseable> opened = new ArrayDeque<>();
        try {
            principals = new PrincipalsFile(config.principals(), config.id());
            opened.push(principals);
            data = new DataDirectory(config.dataDir());
            opened.push(data);
            errors = new NodeErrors(surroundings, bell, onTermination, data.forcedLog(), state.suspects());
            guards = prepare();

            peers = new PeerMonitor(config, state, principals, data);
            opened.push(peers);
            peers.awaitAllPeers(surroundings::isStopping);
            marks = checkLogEnd(state);
            runtime = new RuntimeDirectory("node-" + config.id());
            opened.push(runtime);
            access = new MemberAccess(config, state, principals);
            logEnd = new LogEndNotice(guards.packetCheck());
            driver = ArchivingDriver.launch(
                    config.threads() == ThreadMode.MANY,
                    bell,
                    logEnd,
                    surroundings.network(driverContext(), logEnd),
                    access.protect(archiveContext()));
            opened.push(driver);
            consensusModule = ConsensusModule.launch(guards.withTimeouts(
                    driver.driveWith(
                            access.protect(consensusContext(surroundings.clock(), onTermination))
                                    .random(guards.nominationOrder(config)),
                            wakeUps),
                    config));
            guards.watch(consensusModule);
            container =
                    ClusteredServiceContainer.launch(serviceContext(service.apply(principals), state, onTermination));
            counters = new NodeCounters(aeronDirectory());
            logSync = new LogSync(
                    data.archive(),
                    data.forcedLog(),
                    counters.reader(),
                    counters::commitPosition,
                    config.durability() == NodeConfig.Durability.FORCED ? 0 : config.syncIntervalNs(),
                    errors);
            deadLeader = guards.startDetector(config);
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    private ElectionGuards prepare() throws IOException {
        AeronVersionCheck.requireSupported();
        PortCheck.check(config);
        new StartCheck(config, data).run(environment::isStopping);
        warnOfLengths();
        return new ElectionGuards(data.cluster(), config.electionTimeoutNs());
    }

    private void warnOfLengths() throws IOException {
        final Recording log = data.log();
        final String warning = log == null ? "" : LogLengths.of(log).warning(config);
        if (!warning.isEmpty()) {
            LOG.warn("{}", warning);
        }
    }

    private MediaDriver.Context driverContext() {
        return PatientAeron.driver()
                .aeronDirectoryName(aeronDirectory())
                .nanoClock(logEnd::nanoTime)
                .sharedIdleStrategy(config.idle().strategy())
                .socketSndbufLength(SEND_BUFFER_LENGTH)
                .mtuLength(config.mtu())
                .ipcMtuLength(config.mtu())
                .termBufferSparseFile(true)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .spiesSimulateConnection(true)
                .timerIntervalNs(CLEAR_AWAY_NS)
                // A follower that fell behind the leader's buffer notices only this silence. It ends sessions, too.
                .imageLivenessTimeoutNs(Math.max(config.sessionTimeoutNs(), 2 * config.leaderHeartbeatTimeoutNs()))
                // The log goes to several receivers, so it has the timers of multicast: one lost packet is otherwise a
                // tail of 10 to 20 milliseconds.
                .nakMulticastMaxBackoffNs(TimeUnit.MICROSECONDS.toNanos(500))
                .nakMulticastGroupSize(config.members().count())
                .retransmitUnicastLingerNs(TimeUnit.MILLISECONDS.toNanos(2))
                .errorHandler(errors);
    }

    private Archive.Context archiveContext() {
        final String host = config.members().get(config.id()).host();

        return new Archive.Context()
                .aeronDirectoryName(aeronDirectory())
                .epochClock(ProcessClock::epochMs)
                .archiveDir(data.archive())
                .markFileDir(runtime.file("archive-mark"))
                .controlChannel("aeron:udp?endpoint="
                        + config.members().get(config.id()).archive())
                .controlTermBufferLength(CONTROL_TERM_LENGTH)
                .localControlChannel(LOCAL_CONTROL)
                .replicationChannel("aeron:udp?endpoint=" + host + ":0")
                .recordingEventsEnabled(false)
                .idleStrategySupplier(config.idle()::strategy)
                .segmentFileLength(config.segmentLength())
                .fileSyncLevel(config.durability().fileSyncLevel())
                .catalogFileSyncLevel(ALWAYS_FSYNC)
                .lowStorageSpaceThreshold(LEAST_SPACE)
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c())
                .errorHandler(errors);
    }

    private ConsensusModule.Context consensusContext(ClusterClock clock, Runnable onTermination) {
        final String host = config.members().get(config.id()).host();
        return new ConsensusModule.Context()
                .aeronDirectoryName(aeronDirectory())
                .epochClock(ProcessClock::epochMs)
                .clusterMemberId(config.id())
                .clusterMembers(config.members().clusterMembers())
                .clusterDir(data.cluster())
                .markFileDir(runtime.file("cluster-mark"))
                .archiveContext(ownArchive().idleStrategy(config.idle().strategy()))
                .ingressChannel("aeron:udp?term-length=256k")
                .isIpcIngressAllowed(true)
                .ingressFragmentLimit(BATCH)
                .logFragmentLimit(BATCH)
                .logChannel("aeron:udp?alias=log|term-length=" + config.logTermLength())
                .consensusChannel("aeron:udp?term-length=64k")
                .replicationChannel("aeron:udp?endpoint=" + host + ":0")
                .clusterClock(clock)
                .appVersion(Levels.NEWEST | (peers.createsCell() ? CellIdentity.FOLLOWS_FIRST_TERM : 0))
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .leaderHeartbeatTimeoutNs(config.leaderHeartbeatTimeoutNs())
                .leaderHeartbeatIntervalNs(config.leaderHeartbeatIntervalNs())
                .electionTimeoutNs(config.electionTimeoutNs())
                .electionStatusIntervalNs(config.electionStatusIntervalNs())
                .startupCanvassTimeoutNs(config.startupCanvassTimeoutNs())
                .sessionTimeoutNs(config.sessionTimeoutNs())
                .maxConcurrentSessions(config.maxSessions())
                .fileSyncLevel(ALWAYS_FSYNC)
                .idleStrategySupplier(config.idle()::strategy)
                .threadFactory(errors::newPartThread)
                .terminationHook(onTermination)
                .errorHandler(errors);
    }

    private ClusteredServiceContainer.Context serviceContext(
            ClusteredService service, NodeState state, Runnable onTermination) {
        final CredentialsSupplier credentials =
                new SupersededSnapshots(access.localCredentials(), state::entryPosition, this::snapshotToCatchUpTo);
        final BooleanSupplier hasResponded = service instanceof EngineService ? state::takeResponded : () -> true;
        return new ClusteredServiceContainer.Context()
                .aeronDirectoryName(aeronDirectory())
                .epochClock(ProcessClock::epochMs)
                .clusterDir(data.cluster())
                .markFileDir(runtime.file("cluster-mark"))
                .archiveContext(
                        ownArchive().credentialsSupplier(credentials).idleStrategy(engineIdle(wakeUps.forRequests())))
                .aeron(engineClient())
                .ownsAeronClient(true)
                .clusteredService(service)
                .logFragmentLimit(BATCH)
                .appVersion(Levels.NEWEST)
                .idleStrategySupplier(() -> guards.withJoinTimeout(engineIdle(wakeUps.forDutyCycle(hasResponded))))
                .threadFactory(errors::newPartThread)
                .terminationHook(onTermination)
                .errorHandler(errors);
    }

    /** A member that has joined takes every snapshot, whatever its peers report. */
    private long snapshotToCatchUpTo() {
        return guards.isJoined() ? 0 : peers.latestSnapshot();
    }

    /** Driven by the engine's thread: for a snapshot it asks the driver several times, and nobody may sleep over an answer. */
    private Aeron engineClient() {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory())
                .epochClock(ProcessClock::epochMs)
                .errorHandler(errors)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .useConductorAgentInvoker(true)
                .awaitingIdleStrategy(engineIdle(wakeUps.forRequests()))
                .clientName("engine"));
    }

    /** For a client of the archive that has the same media driver. */
    public static AeronArchive.Context localArchive(String aeronDirectory) {
        return new AeronArchive.Context()
                .aeronDirectoryName(aeronDirectory)
                .controlRequestChannel(LOCAL_CONTROL)
                .controlResponseChannel(LOCAL_CONTROL);
    }

    private AeronArchive.Context ownArchive() {
        return localArchive(aeronDirectory()).credentialsSupplier(access.localCredentials());
    }

    private LogEndMarkers checkLogEnd(NodeState state) throws IOException {
        final LogEndMarkers markers = new LogEndMarkers(data.path());
        if (config.isStrict()) {
            markers.detectCopy();
        }
        markers.onStart(BootId.read(), config.durability() == NodeConfig.Durability.FORCED)
                .ifPresent(reason -> state.logLoss().arm(markers, reason));
        return markers;
    }

    private IdleStrategy engineIdle(IdleStrategy sleeper) {
        return config.threads() == ThreadMode.FEW ? sleeper : config.idle().strategy();
    }

    public String aeronDirectory() {
        return runtime.file("aeron").getPath();
    }

    public File clusterDirectory() {
        return data.cluster();
    }

    /** Another client of the member's archive, to be closed by the caller. */
    AeronArchive connectToArchive() {
        return AeronArchive.connect(ownArchive().idleStrategy(new SleepingMillisIdleStrategy()));
    }

    /** For sessions that this member opens with the cluster. */
    CredentialsSupplier login() {
        return access.login();
    }

    PrincipalsFile principals() {
        return principals;
    }

    PeerMonitor peers() {
        return peers;
    }

    NodeCounters counters() {
        return counters;
    }

    LogSync logSync() {
        return logSync;
    }

    DataDirectory data() {
        return data;
    }

    /** A leader ends its log stream first, so that the followers elect at once instead of waiting for the heartbeat timeout. */
    @Override
    public void close() {
        errors.onClosing();
        final boolean handsOver =
                environment.handsOver() && config.members().count() > 1 && guards.isJoinedAs(Cluster.Role.LEADER);
        CloseHelper.quietCloseAll(deadLeader, consensusModule);
        wakeUps.onStop();
        driver.driveOn();
        if (handsOver) {
            CloseHelper.quietClose(() -> logEnd.send(bell));
        }
        CloseHelper.quietCloseAll(
                container, driver, this::markLogDurable, runtime, peers, data, principals, logSync, counters);
    }

    private void markLogDurable() throws IOException {
        if (!errors.hasFsyncFailed()) {
            marks.onStop(data);
            new StartCheck(config, data).onStop();
        }
    }
}
