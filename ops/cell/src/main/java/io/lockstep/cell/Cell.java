package io.lockstep.cell;

import com.typesafe.config.ConfigFactory;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.status.StatusClient;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A whole cell, on this machine or where a {@link Place} puts it: three members, the paper venue, a feed or one for each of its
 * markets, and one order gateway, or two with a ZooKeeper that elects one of them; each a process.
 */
public final class Cell implements AutoCloseable {
    public static final int MEMBERS = 3;

    private static final String CELL_FILE = "cell.conf";

    /** Eight JVMs on a machine that is busy with other things. */
    private static final long START_NS = TimeUnit.SECONDS.toNanos(150);

    /** What a member says of itself. */
    public record MemberStatus(int id, boolean isAlive, String role, long position, boolean isElecting) {
        public boolean isLeader() {
            return role.equals("LEADER");
        }
    }

    private final Path directory;
    private final Place place;

    /** Null if the deployment file is not this class's own. */
    private final @Nullable DeploymentWriter writer;

    private final Deployment deployment;
    private final ProcessGroup group;
    private final @Nullable OwnStrategies own;
    private final List<CellProcess> members = new ArrayList<>();
    private final CellProcess venue;
    private final List<CellProcess> feeds = new ArrayList<>();
    private final @Nullable CellProcess zooKeeper;
    private final List<CellProcess> gateways = new ArrayList<>();
    private final List<CellProcess> readers = new ArrayList<>();
    private final StatusClient client = new StatusClient(Duration.ofSeconds(1));
    private boolean hasStartedStandbys;

    /**
     * What a cell is fed with.
     *
     * @param source synthetic, file:PATH[,PATH…], or an exchange that is listened to live
     * @param speed how many times as fast as it was, or max
     * @param seed of the synthetic market
     */
    public record Market(String source, String speed, long seed) {}

    /** Makes a member that is not a process of its own. */
    @FunctionalInterface
    public interface MemberFactory {
        CellProcess member(int id, NodeConfig config);
    }

    /**
     * What makes one cell differ from another.
     *
     * @param strategy that trades alone: there is a {@code cell-STRATEGY.conf} in ops/config; null is what cell.conf says
     * @param own strategies that trade alone; null is as strategy says
     * @param feeds 1, or 2: one for spot, one for USD-M
     * @param gateways 1, or 2 with a ZooKeeper
     * @param venueSettings for the paper venue, PATH=VALUE
     * @param memberSettings for each member, PATH=VALUE
     * @param harness selects the deviations from the settings and limits of {@code init}
     */
    public record Plan(
            Market market,
            @Nullable String strategy,
            @Nullable OwnStrategies own,
            int feeds,
            int gateways,
            List<String> venueSettings,
            List<String> memberSettings,
            Harness harness) {
        public Plan(
                Market market,
                @Nullable String strategy,
                @Nullable OwnStrategies own,
                int feeds,
                int gateways,
                List<String> venueSettings,
                List<String> memberSettings) {
            this(market, strategy, own, feeds, gateways, venueSettings, memberSettings, Harness.TWO_OPERATORS);
        }

        public Plan(
                Market market,
                @Nullable String strategy,
                int feeds,
                int gateways,
                List<String> venueSettings,
                List<String> memberSettings) {
            this(market, strategy, null, feeds, gateways, venueSettings, memberSettings);
        }

        public Plan(Market market, @Nullable String strategy, int gateways) {
            this(market, strategy, 1, gateways, List.of(), List.of());
        }

        public Plan with(Harness other) {
            return new Plan(market, strategy, own, feeds, gateways, venueSettings, memberSettings, other);
        }
    }

    /**
     * A cell on this machine. Writes the cell's files; nothing runs yet. Where there was one in this directory, it goes on.
     */
    public Cell(Path directory, Plan plan) throws IOException {
        this(directory, plan, ThisMachine.withFreePorts(logs(directory)), null);
    }

    /** A cell on this machine with members that are no processes of their own. */
    public Cell(Path directory, Plan plan, MemberFactory factory) throws IOException {
        this(directory, plan, ThisMachine.withFreePorts(logs(directory)), factory);
    }

    /**
     * Writes the cell's files; nothing runs yet.
     *
     * @param place where its processes run
     * @param factory of members; null is one process each
     */
    public Cell(Path directory, Plan plan, Place place, @Nullable MemberFactory factory) throws IOException {
        this.directory = directory.toAbsolutePath().normalize();
        this.place = place;
        Files.createDirectories(logs());
        own = plan.own();
        final CellInstruments market =
                CellInstruments.of(plan.market().source(), CellFiles.load(plan.strategy(), this.directory));

        final Harness harness = hasOldDefaults() ? Harness.OLD_DEFAULTS : plan.harness();
        final CellInstruments instruments = (own == null ? market : own.in(market))
                .withDefaultLimits(harness.cellLimits(Harness.wallet(plan.venueSettings())));
        Files.writeString(this.directory.resolve(CELL_FILE), instruments.cellConf());
        writer = new DeploymentWriter(this.directory, place, MEMBERS);
        writer.deployment("strategies=" + Path.of(strategyJars()).toAbsolutePath())
                .trade(plan.with(harness), instruments);
        deployment = writer.write();
        group = new ProcessGroup(place);
        for (DeployedProcess member : deployment.all(ProcessKind.MEMBER)) {
            members.add(factory == null ? group.add(deployment, member) : addMember(factory, member.id()));
        }
        venue = addLast(deployment, ProcessKind.VENUE);
        for (DeployedProcess feed : deployment.all(ProcessKind.FEED)) {
            feeds.add(plan.feeds() == 1 ? group.add(deployment, feed) : addFeedOfOneVenue(feed, instruments));
        }
        zooKeeper =
                plan.gateways() > 1 ? group.add(ProcessKind.VENUE, ZooKeeperProcess.of(this.directory, place)) : null;
        deployment.all(ProcessKind.GATEWAY).forEach(gateway -> gateways.add(group.add(deployment, gateway)));
    }

    /**
     * The cell of an existing deployment with three members and a paper venue, whose strategy jars are beside its file. Nothing runs yet.
     *
     * @param place runs the deployment's ZooKeeper, if it names one
     */
    public Cell(Deployment deployment, Place place, Function<DeployedProcess, CellProcess> processes)
            throws IOException {
        this.deployment = deployment;
        this.place = place;
        directory = deployment.dataDir();
        writer = null;
        own = null;
        group = new ProcessGroup(place);
        final List<CellProcess> venues = new ArrayList<>();
        for (DeployedProcess process : deployment.processes()) {
            final List<CellProcess> ofKind = switch (process.kind()) {
                case MEMBER -> members;
                case VENUE -> venues;
                case FEED -> feeds;
                case GATEWAY -> gateways;
                default -> readers;
            };
            ofKind.add(group.add(process.kind(), processes.apply(process)));
        }
        venue = venues.getFirst();
        zooKeeper = deployment.zookeeper().isEmpty()
                ? null
                : group.add(ProcessKind.VENUE, ZooKeeperProcess.of(directory, place));
    }

    private DeploymentWriter writer() {
        return Objects.requireNonNull(writer, "an existing deployment cannot get further processes");
    }

    /** A cell that has traded without the defaults of {@code init} continues without them, as it does after an upgrade. */
    private boolean hasOldDefaults() {
        return Files.exists(ledger())
                && !ConfigFactory.parseFile(directory.resolve(CELL_FILE).toFile())
                        .hasPath("cell.backstop");
    }

    private CellProcess addMember(MemberFactory factory, int id) {
        return group.add(
                ProcessKind.MEMBER, factory.member(id, NodeConfig.load(deployment.file(), List.of("id=" + id))));
    }

    private CellProcess addFeedOfOneVenue(DeployedProcess feed, CellInstruments all) throws IOException {
        final Path file = Files.createDirectories(deployment.dataDirOf(feed)).resolve("cell.conf");
        Files.writeString(file, all.byVenue().get(feed.id() - 1).cellConf());
        return group.add(deployment, feed, "--cell", file.toString());
    }

    private CellProcess addLast(Deployment current, ProcessKind kind) {
        return group.add(current, current.all(kind).getLast());
    }

    /** Adds another order gateway for the same accounts, without starting it. */
    public CellProcess gatewayProcess(int id) throws IOException {
        return addLast(writer().gateway(id).write(), ProcessKind.GATEWAY);
    }

    /** Adds a second feed of all instruments to a cell with one feed, without starting it. */
    public CellProcess twinFeed() throws IOException {
        return addLast(writer().feed(2).write(), ProcessKind.FEED);
    }

    /** Adds a continuous backup, without starting it. The plan must have the members' setting {@code backup}. */
    public CellProcess backupProcess() throws IOException {
        writer().deployment("backup=" + place.address("backup", DeploymentWriter.BACKUP));
        return addLast(writer().write(), ProcessKind.BACKUP);
    }

    /** As it was first written. Its file is the {@code --config} for any command. */
    public Deployment deployment() {
        return deployment;
    }

    /** As a client in this JVM sees the members. */
    public ClusterAddress address() {
        return new ClusterAddress(deployment.addresses(ProcessKind.MEMBER), place.clientHost());
    }

    /** The status server of the first process of each command. */
    public Map<String, URI> statusPages() {
        return deployment.processes().stream()
                .collect(Collectors.toMap(
                        process -> process.kind().command(),
                        process -> URI.create("http://" + process.status() + "/"),
                        (first, _) -> first));
    }

    /** All strategies that its members can run: without a jar of its own, they use the default folder of node.conf. */
    public StrategyFactory strategies() {
        return own != null && !own.isFolder()
                ? own.kinds()
                : new StrategyFolder(
                        strategyJars(),
                        KeptStrategies.besideArchive(
                                directory.resolve("observer").resolve("archive")),
                        _ -> {}); // the members log jars that they cannot use
    }

    /** The setting {@code strategies} for a process that replays this cell's log. */
    public String strategyJars() {
        if (writer == null) {
            return deployment.file().resolveSibling(".").toString();
        }
        return own == null ? "strategies" : own.jar().toString();
    }

    public Path directory() {
        return directory;
    }

    public Path logs() {
        return logs(directory);
    }

    /** Where the processes of the cell in a directory write what they say. */
    public static Path logs(Path directory) {
        return directory.resolve("logs");
    }

    public Path principals() {
        return deployment.secretsDirectory().orElse(directory.resolve("principals"));
    }

    public Path cellFile() {
        return writer == null ? deployment.file() : directory.resolve(CELL_FILE);
    }

    /** The venue's own ledger. */
    public Path ledger() {
        return CellReport.ledgerIn(directory);
    }

    /** In the order of their numbers, which begin at 1. */
    public List<CellProcess> gateways() {
        return gateways;
    }

    /** The one that has leases: the first where none says so. */
    public CellProcess gateway() {
        for (int i = 0; i < gateways.size(); i++) {
            if (hasLease(i + 1)) {
                return gateways.get(i);
            }
        }
        return gateways.getFirst();
    }

    /** What each gateway does, now. */
    public List<String> gatewayRoles() {
        return IntStream.rangeClosed(1, gateways.size())
                .mapToObj(id -> {
                    final boolean isAlive = gateways.get(id - 1).isAlive();
                    return id + " " + (!isAlive ? "DEAD" : hasLease(id) ? "active" : "standby");
                })
                .toList();
    }

    private boolean hasLease(int gatewayId) {
        return accounts(gatewayId).stream().anyMatch(account -> account.epoch() > 0);
    }

    private boolean isElected(int gatewayId) {
        final List<GatewayStatus.Account> accounts = accounts(gatewayId);
        return !accounts.isEmpty() && accounts.stream().allMatch(GatewayStatus.Account::elected);
    }

    /** Empty if the gateway does not respond. */
    private List<GatewayStatus.Account> accounts(int gatewayId) {
        return status(gateways, ProcessKind.GATEWAY, gatewayId - 1, GatewayStatus.class)
                .map(GatewayStatus::accounts)
                .orElse(List.of());
    }

    /** What elects a gateway; null where there is only one. */
    public @Nullable CellProcess zooKeeper() {
        return zooKeeper;
    }

    /** In the order of their numbers, which begin at 1. */
    public List<CellProcess> feeds() {
        return feeds;
    }

    /** The process that runs an entry of the deployment. */
    public CellProcess process(DeployedProcess listed) {
        final String name = deployment.dataDirOf(listed).toFile().getName();
        return Stream.of(members, List.of(venue), feeds, gateways, readers)
                .flatMap(List::stream)
                .filter(process -> process.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public CellProcess venue() {
        return venue;
    }

    public CellProcess member(MemberStatus status) {
        return members.get(status.id());
    }

    public List<CellProcess> members() {
        return members;
    }

    /** Starts members and venue, and feeds and the first gateway when those answer. */
    public void start() throws IOException {
        hasStartedStandbys = false;
        for (CellProcess member : members) {
            member.start();
        }
        venue.start();
        final HostPort venueAddress =
                deployment.all(ProcessKind.VENUE).getFirst().address();
        await(
                "the venue",
                venue,
                () -> client.page(venueAddress, "/api/v3/ping").isPresent());
        for (CellProcess feed : feeds) {
            feed.start();
        }
        if (zooKeeper != null) {
            zooKeeper.start();
        }
        gateways.getFirst().start();
        await("a leader", members.get(0), () -> status().stream().anyMatch(MemberStatus::isLeader));
    }

    /** Starts the gateways that stand by, when the first is elected for every account: one that dies is not half of two then. The edge, connectors and runners follow. */
    public void startStandbys() throws IOException {
        if (hasStartedStandbys) {
            return;
        }
        hasStartedStandbys = true;
        for (CellProcess standby : gateways.subList(1, gateways.size())) {
            await("the first gateway's election", gateways.getFirst(), () -> isElected(1));
            standby.start();
        }
        for (CellProcess reader : readers) {
            reader.start();
        }
    }

    private void await(String what, CellProcess process, BooleanSupplier condition) throws IOException {
        final long untilNs = System.nanoTime() + START_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > untilNs || !process.isAlive()) {
                throw new IOException(what + " did not start" + lastWords(process) + "; see " + process.log());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** What a process said last, behind a colon; empty where that is in no file. */
    private static String lastWords(CellProcess process) {
        try {
            final List<String> lines = Files.readAllLines(Path.of(process.log()));
            return lines.isEmpty() ? "" : ": " + lines.getLast();
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }

    /** What each member says of itself, now. */
    public List<MemberStatus> status() {
        final List<MemberStatus> all = new ArrayList<>();
        for (int id = 0; id < MEMBERS; id++) {
            final boolean isAlive = members.get(id).isAlive();
            final var status = status(members, ProcessKind.MEMBER, id, io.lockstep.process.status.MemberStatus.class)
                    .orElse(null);
            all.add(
                    status == null
                            ? new MemberStatus(id, isAlive, "", 0, false)
                            : new MemberStatus(
                                    id, isAlive, status.role().name(), status.position(), status.isElecting()));
        }
        return all;
    }

    private <T extends Record> Optional<T> status(
            List<CellProcess> processes, ProcessKind kind, int index, Class<T> type) {
        return processes.get(index).isAlive()
                ? client.status(deployment.all(kind).get(index).status(), type)
                : Optional.empty();
    }

    public void stop() {
        group.stop();
    }

    @Override
    public void close() {
        group.close();
        client.close();
    }
}
