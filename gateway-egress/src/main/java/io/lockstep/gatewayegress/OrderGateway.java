package io.lockstep.gatewayegress;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayegress.account.AccountRestart;
import io.lockstep.gatewayegress.account.AccountShutdown;
import io.lockstep.gatewayegress.account.AccountWatch;
import io.lockstep.gatewayegress.account.GatewayStatistics;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.gatewayegress.discovery.Elections;
import io.lockstep.gatewayegress.discovery.WhileConnected;
import io.lockstep.gatewayegress.outbox.OutboxReader;
import io.lockstep.gatewayegress.outbox.SendJournal;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.GatewayDisk;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.gatewayegress.wire.WireRecording;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.GatewayAnnouncement;
import io.lockstep.process.PlannedRestart;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.RuntimeWatch;
import io.lockstep.process.VenueExposure;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.WriterId;
import io.lockstep.process.log.CellPin;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.LoopDriver;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.redundancy.Takeover;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.status.StatusSampler;
import io.lockstep.process.status.StatusServer;
import io.lockstep.process.wake.Bell;
import io.lockstep.process.wake.NettySelector;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of an order gateway and the one thread that drives them. */
public final class OrderGateway implements ClusterLink.Listener, WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(OrderGateway.class);
    private static final int WINDOW = 1024 * 1024;
    private static final int MAILBOX = 64 * 1024;
    private static final long UPKEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int DRAIN = 256;

    /** An account that this gateway may trade, whether it is elected or not. */
    private record Account(
            Election election,
            OutboxReader outbox,
            AccountGateway gateway,
            AssetRiskGate gate,
            AccountWatch watch,
            AccountRestart restart) {
        AccountStatus status(long nowNs) {
            return new AccountStatus(
                    outbox.accountId(),
                    election.isElected(),
                    outbox.epoch(),
                    gateway.isTrading(),
                    outbox.epoch() == 0 ? 0 : gateway.inDoubt(),
                    gate.isClosed(),
                    gate.killFiles().isAccountStopped(),
                    gate.killFiles().existing(),
                    gateway.venueFigures(nowNs),
                    problem(nowNs),
                    watch.warnings(),
                    watch.survey());
        }

        /** Missed deadlines are not reported to the engine, which must keep retrying its exits. */
        private String problem(long nowNs) {
            final String ofVenue = watch.problem();
            return ofVenue.isEmpty() && outbox.epoch() != 0
                    ? gate.missedDeadlines().problem(nowNs)
                    : ofVenue;
        }

        void onTimer(long nowNs, boolean isConnected) {
            election.poll(nowNs, isConnected && gateway.isConnected());
            outbox.onTimer(nowNs);
        }
    }

    private final Bell bell = new Bell();
    private final Mailbox mailbox = new Mailbox(MAILBOX, bell::ring);
    private final GatewayStatistics statistics = new GatewayStatistics();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<Account> accounts = new CopyOnWriteArrayList<>();
    private final AddedAccounts added;
    private final VenueSessions sessions;

    private final KeyRotation keys;
    private final SendJournal journal;
    private final GatewayDisk disk;
    private final RuntimeDirectory runtime;
    private final LoopDriver driver;
    private final EventLoopGroup group;
    private final WireRecording recording;
    private final LogWriter writer;
    private final Elections elections;
    private final ClusterLink link;
    private final Pulse pulse = new Pulse();
    private final StatusSampler sampler = new StatusSampler(this::sampleStatus, bell::ring, ProcessClock::epochNs);
    private final StatusServer statusServer;
    private final Supplier<GracefulShutdown.Policy> shutdownPolicy;
    private boolean isClosing;
    private long upkeepNs;
    private volatile GatewayStatus status = GatewayStatus.STARTING;
    private volatile List<AccountStatus> accountStatuses = List.of();

    public OrderGateway(GatewayConfig config) throws IOException {
        this(config, () -> config);
    }

    /** @param latest the current settings, whose new accounts are opened too */
    OrderGateway(GatewayConfig config, Supplier<GatewayConfig> latest) throws IOException {
        keys = new KeyRotation(config.keyRefresh());
        final StartSecrets secrets = StartSecrets.read(config, keys);
        final CellPin cell = CellPin.storedIn(config.dataDir(), config.cluster().cellIdentity());
        journal = new SendJournal(config.dataDir(), config.id());
        final FreeSpace free = FreeSpace.of(config.dataDir());
        disk = new GatewayDisk(free);
        runtime = new RuntimeDirectory("gateway-" + config.id());
        announce(runtime, config);
        final PlannedRestart restart = new PlannedRestart(config.dataDir());
        restart.consume();
        shutdownPolicy = () ->
                restart.consume() || RuntimeWatch.isRestarting() ? GracefulShutdown.Policy.KEEP : config.onShutdown();
        final NettySelector selector = new NettySelector();
        driver = LoopDriver.launch(runtime, bell.socketSleeper(selector));
        group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        writer = new LogWriter(config.sourceId(), WriterId.draw(), WINDOW);
        elections = new Elections(config.elections(), config.cell(), config.id());
        recording = driver.driveWhile(() ->
                new WireRecording(runtime, driver.directory(), config.dataDir(), config.wireJournalMaxBytes(), free));
        added = new AddedAccounts(config, latest, keys);
        sessions = new VenueSessions(config, group, selector.eventLoop(), mailbox);
        for (AddedAccounts.Added account : secrets.accounts()) {
            accounts.add(open(account));
        }
        link = new ClusterLink(config.cluster(), secrets.principal(), cell, driver, this);
        statusServer = new StatusServer(
                config.httpHost(),
                config.httpPort(),
                GatewayMetrics.registry(
                        statistics, keys, sampler.fresh(() -> accountStatuses), recording::dropped, driver.counters()),
                sampler.fresh(() -> status),
                () -> writer.isConnected());
        statusServer.watch(free);
        statusServer.warnOf(this::findings);
        statusServer.show(Takeover.ROUTE, _ -> StatusJson.write(takeover(config.dataDir())));
        statusServer.show(VenueExposure.ROUTE, _ -> exposure());
        GatewayAnnouncement.writeStatusAddress(runtime.path(), config.httpHost(), statusServer.port());
        statusServer.livesWhile(pulse::isFelt);
        added.start();
        LOG.info(
                "gateway {} started, status at http://{}:{}/status",
                config.id(),
                config.httpHost(),
                statusServer.port());
    }

    private void openAdded(long nowNs) {
        final AddedAccounts.Added next = isClosing ? null : added.poll();
        if (next != null) {
            try {
                accounts.add(open(next));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            accounts.getLast().outbox().onSessionOpened(nowNs);
        }
    }

    private Account open(AddedAccounts.Added listed) throws IOException {
        final GatewayConfig config = listed.config();
        final GatewayConfig.Account account = listed.account();
        final AssetRiskGate gate =
                new AssetRiskGate(new KillFiles(config.killFile(), account.id()), config.gateLimits(), disk);
        final AccountGateway gateway = new AccountGateway(
                account.id(),
                config.id(),
                config.accountSettings(),
                journal,
                gate,
                writer,
                statistics,
                listener -> keys.open(
                        account.id(),
                        listed.key(),
                        key -> sessions.with(config)
                                .open(account, key, recording.of(account.id()), listed.route(), listener)));
        gateway.reportFunds();
        final Election election = new WhileConnected(elections.of(account.id()), gateway::isConnected);
        return new Account(
                election,
                new OutboxReader(
                        account.id(),
                        config.id(),
                        VenueEnvironment.valueOf(config.environment().name()),
                        election,
                        writer,
                        gateway),
                gateway,
                gate,
                gateway.watch(),
                new AccountRestart(gateway, gate, writer, config.dataDir()));
    }

    @Override
    public int poll() {
        final long nowNs = ProcessClock.epochNs();
        int work = mailbox.drain(DRAIN) + link.poll(nowNs) + writer.poll(nowNs, link);
        for (Account account : accounts) {
            if (!isClosing || account.outbox().epoch() != 0) { // while closing it renews leases, but requests none
                account.onTimer(nowNs, writer.isConnected());
            }
            work += account.gateway().poll(nowNs);
            account.restart().poll(nowNs);
        }
        if (nowNs - upkeepNs > UPKEEP_NS) {
            upkeepNs = nowNs;
            pulse.beat(nowNs);
            disk.look();
            keys.poll(nowNs);
            openAdded(nowNs);
            for (Account account : accounts) {
                account.watch().poll(nowNs);
                account.watch().standbyKey().poll(nowNs);
            }
        }
        sampler.poll(nowNs);
        return work;
    }

    @Override
    public IdleStrategy idle() {
        return driver.idle();
    }

    private Takeover takeover(Path dataDir) {
        final List<Takeover.Fault> faults = new ArrayList<>();
        if (disk.isNearlyFull()) {
            faults.add(new Takeover.Fault(
                    "has a nearly full disk, so it can send only exits",
                    "Free space on the disk of " + dataDir.toAbsolutePath() + "."));
        }
        for (final Account account : accounts) {
            if (account.watch().standbyKey().isUnusable()) {
                faults.add(
                        new Takeover.Fault(
                                "has an API key that may not trade account "
                                        + account.outbox().accountId(),
                                "Run lockstep account check on its machine, and correct the key's permissions and IP addresses at the exchange."));
            }
        }
        return new Takeover(faults, List.of());
    }

    private String findings() {
        return sampler.fresh(() -> accountStatuses).get().stream()
                .flatMap(AccountStatus::findings)
                .collect(Collectors.joining("\n"));
    }

    private String exposure() {
        accounts.forEach(account -> account.watch().survey().refresh());
        final long nowNs = ProcessClock.epochNs();
        return StatusJson.write(new VenueExposure(sampler.fresh(() -> accountStatuses).get().stream()
                .map(each -> each.survey().exposure(nowNs, each.epoch() != 0))
                .toList()));
    }

    private void sampleStatus() {
        final long nowNs = ProcessClock.epochNs();
        accountStatuses =
                accounts.stream().map(account -> account.status(nowNs)).toList();
        status = new GatewayStatus(
                writer.isConnected(),
                statistics.ordersSent(),
                statistics.ordersNotSent(),
                statistics.fills(),
                new GatewayStatus.WireJournal(recording.written(), recording.dropped()),
                accountStatuses.stream().map(GatewayStatus.Account::of).toList());
    }

    @Override
    public void onSessionOpened() {
        final long nowNs = ProcessClock.epochNs();
        writer.onSessionOpened(nowNs);
        accounts.forEach(account -> account.outbox().onSessionOpened(nowNs));
    }

    @Override
    public void onSessionLost() {
        writer.onSessionLost();
    }

    @Override
    public void onNewLeader(int memberId) {
        final long nowNs = ProcessClock.epochNs();
        writer.onNewLeader(nowNs);
        accounts.forEach(account -> account.outbox().onNewLeader(nowNs));
    }

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {
        final long nowNs = ProcessClock.epochNs();
        if (writer.onMessage(nowNs, buffer, offset)) {
            return;
        }
        for (Account account : accounts) {
            header.wrap(buffer, offset);
            if (account.outbox().onMessage(nowNs, header, buffer, offset)) {
                return;
            }
        }
    }

    /** A gateway that lost its lease together with the cluster is still responsible for its orders. */
    private void settleOpenOrders() {
        final GracefulShutdown shutdown = new GracefulShutdown(shutdownPolicy.get());
        for (Account account : accounts) {
            final OutboxReader outbox = account.outbox();
            final boolean hasStandby = account.election().hasStandby();
            if (outbox.epoch() != 0 || !(hasStandby || outbox.isHeldByAnother())) {
                shutdown.add(outbox.accountId(), new AccountShutdown(account.gateway()), hasStandby);
            }
        }
        final IdleStrategy idle = idle();
        shutdown.run(new LeaseRenewals(), () -> idle.idle(poll()), ProcessClock::epochNs);
    }

    private final class LeaseRenewals implements GracefulShutdown.Engine {
        private long lastSequence;

        @Override
        public void renewLeases() {
            accounts.forEach(account -> account.outbox().renewNow());
            lastSequence = writer.lastSequence();
        }

        @Override
        public boolean hasResponded() {
            return !writer.isConnected() || writer.acknowledged() >= lastSequence;
        }
    }

    /** Cancels or lists the open orders, releases the leases and the elections, and closes everything. */
    @Override
    public void close() {
        isClosing = true;
        settleOpenOrders();
        accounts.forEach(account -> account.outbox().release());
        final long untilNs = ProcessClock.epochNs() + TimeUnit.MILLISECONDS.toNanos(500);
        while (writer.isConnected()
                && writer.acknowledged() < writer.lastSequence()
                && ProcessClock.epochNs() < untilNs) {
            poll();
        }
        accounts.forEach(account -> CloseHelper.quietCloseAll(account.election(), account.gateway()));
        CloseHelper.quietCloseAll(added, keys, elections, statusServer, link);
        driver.driveWhile(() -> {
            CloseHelper.quietClose(recording);
            return true;
        });
        CloseHelper.quietCloseAll(driver, runtime, journal);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }

    private static void announce(RuntimeDirectory runtime, GatewayConfig config) throws IOException {
        final CellOrigin cell =
                new CellOrigin(CellIdentity.format(config.cluster().cellIdentity()), ProcessInfo.deploymentFile());
        KillFiles.announce(runtime, config.cluster().members(), config.killFile(), config.principal(), cell);
    }
}
