package io.lockstep.chaostests.reference;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellObserver;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.DeploymentWriter;
import io.lockstep.cell.Harness;
import io.lockstep.cell.Place;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.VenueAccess;
import io.lockstep.cell.deploy.trading.DerivedCell;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A cell from {@code init} and {@code grow} with every feature at once, as ops/docs/development/testing.md describes. A new feature is added
 * here, and its promise to {@link TraderChecks}.
 */
public final class ReferenceCell {
    static final String BOT = "rotation";
    static final String PORTFOLIO = "leveraged";
    static final String MAKER = "maker";
    static final String HEDGED = "spread";
    static final String MANUAL = "unassigned";

    /** By their ids in client order ids. */
    static final Map<Integer, String> OWNERS = Map.of(1, PORTFOLIO, 2, HEDGED, 3, MAKER, 100, BOT, 65_535, MANUAL);

    private static final String HEDGED_JAR = "Spread.jar";
    private static final int ACCOUNTS = 2;
    private static final long START_NS = TimeUnit.MINUTES.toNanos(2);

    /** On the shard of the manual bracket. It quotes wide until {@link #startQuoting}. */
    private static final String MARKET_MAKER = """
            cell.strategies = [{
              id = 3, name = maker, kind = market-maker, shard = 0, start = true
              parameters { quantityLots = "0.002", maxPositionLots = "0.02", halfSpreadPpm = 10000, requotePpm = 1, requoteIntervalNs = 100ms }
            }]
            """;

    /** Describes the process {@code lockstep ARGUMENTS}, without starting it. */
    @FunctionalInterface
    public interface Processes {
        CellProcess of(String name, List<String> arguments);
    }

    private final Path folder;
    private final Path file;
    private final Installation installation;
    private final Place place;
    private final ReferenceCoins coins;

    /**
     * Creates the cell's files. Nothing runs afterwards.
     *
     * @param directory gets the deployment's {@link #folder} and, beside it, the {@link #dataDir}
     * @param settings further lines of the deployment file
     */
    public ReferenceCell(Path directory, Installation installation, Place place, List<String> settings)
            throws IOException {
        this(directory, installation, place);
        final Path logs = Files.createDirectories(Cell.logs(dataDir(directory)));
        init(ThisMachine.withFreePorts(logs).basePort());
        append(String.join("\n", settings));
        createLog(logs);
        lockstep("grow", "--hosts=127.0.0.1,127.0.0.2,127.0.0.3");
        moveToPlace();
    }

    /** Writes only the strategies. */
    ReferenceCell(Path directory, Installation installation, Place place) throws IOException {
        folder = Files.createDirectories(directory.resolve("deployment"));
        file = folder.resolve("lockstep.conf");
        this.installation = installation;
        this.place = place;
        coins = ReferenceCoins.of(installation);
        Files.writeString(folder.resolve("rotation.py"), resource("rotation.py"));
        buildJar("Leveraged");
    }

    /** Outside the folder, so that a container can mount the settings without the members' disks. */
    public static Path dataDir(Path directory) {
        return directory.resolve("data").resolve("paper");
    }

    public Path folder() {
        return folder;
    }

    /** The paper venue is also the exchange whose tickers the pair list reads. */
    void init(int basePort) throws IOException {
        final String venue = "http://" + place.address("venue", portOffset(ProcessKind.VENUE, 0));
        lockstep(
                "init",
                "--name=reference",
                "--bot=rotation.py",
                "--param=capital=5000",
                "--wallet=50000",
                "--max-leverage=3",
                "--exchange=binance",
                "--data-dir=../data",
                "--base-port=" + basePort);
        append("trading.exchange = \"binance:" + venue + '"'); // init would contact an address in its option
        append(features(basePort, venue));
        // Slow, because all processes share one machine. The market maker sells the wallet's coin.
        append("venue { source = \"%s\", speed = \"0.25\", balances.BTC = \"1\" }".formatted(coins.source()));
        append(Harness.REFERENCE.text());
        if (installation.hasHedgedPositions()) {
            addSecondExchange(venue);
        }
    }

    /** The first {@code apply} adds its account, feed and paper market to the running cell. */
    private void addSecondExchange(String venue) throws IOException {
        buildJar("Spread");
        append("""
                trading.strategies.spread {
                  jar = "%s", pairs = ["BTC/USDT", "okx:BTC/USDT:USDT"], parameters { capital = 10000, active = 0 }
                }
                network.servers.okx.live = "%s"
                venue.exchanges.okx.keys = []
                """.formatted(HEDGED_JAR, venue));
    }

    private void buildJar(String name) throws IOException {
        Files.move(
                JarBuilder.build(
                        name,
                        resource(name + ".java.txt"),
                        folder.resolveSibling("build").resolve(name)),
                folder.resolve(name + ".jar"));
    }

    /** A small cell has no bot, and a cell of release 0.5.0 has no hedged position. */
    static List<String> strategies(Cell cell) {
        final boolean hasBot = !cell.deployment().all(ProcessKind.RUNNER).isEmpty();
        final boolean hasHedge = Files.exists(cell.deployment().file().resolveSibling(HEDGED_JAR));
        return Stream.of(BOT, PORTFOLIO, MAKER, HEDGED)
                .filter(name -> (hasBot || !name.equals(BOT)) && (hasHedge || !name.equals(HEDGED)))
                .toList();
    }

    /** What a user adds to the file that {@code init} wrote. The venue stands in for the heartbeat's monitor. */
    private String features(int basePort, String venue) throws IOException {
        final VenueAccess key = VenueAccess.in(folder.resolve("keys"), VenueRegistry.DEFAULT);
        return """
            trading.strategies.leveraged {
              jar = "Leveraged.jar", pairs = ["BTC/USDT:USDT", "ETH/USDT:USDT", "ETH/USDT"%s], parameters.capital = 15000
            }
            deployment.connectors = ["127.0.0.1:%d"]
            connect.notify.heartbeat.url = "%s/api/v3/ping"
            gateway.%s
            venue.%s
            """.formatted(
                        coins.perpetuals(),
                        basePort + portOffset(ProcessKind.CONNECT, 1),
                        venue,
                        key.gatewaySetting(ACCOUNTS),
                        key.venueSetting(ACCOUNTS))
                .replace(folder + "/", ""); // a stored cell runs in another folder
    }

    /** {@code grow} copies the log of a member that has run. */
    private void createLog(Path logs) throws IOException {
        final Deployment single = Deployment.load(file);
        final DeployedProcess listed = single.all(ProcessKind.MEMBER).getFirst();
        final ChildProcess member =
                new ChildProcess("before-grow", logs, installation.command(folder, single.arguments(listed)));
        member.start();
        try (StatusClient http = new StatusClient(Duration.ofSeconds(1))) {
            final long deadlineNs = System.nanoTime() + START_NS;
            while (http.page(listed.status(), "/health").isEmpty()) {
                if (!member.isAlive() || System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("the first member did not start: " + Files.readString(Path.of(member.log())));
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        } finally {
            member.stop();
        }
    }

    /** Gives each process that {@code grow} has listed its own address, so that a fault can strike it alone. */
    private void moveToPlace() throws IOException {
        final Deployment grown = Deployment.load(file);
        String text = Files.readString(file);
        for (final DeployedProcess process : grown.processes()) {
            final String address = place.address(name(grown, process), portOffset(process.kind(), process.id()));
            text = text.replace("\"" + process.address() + '"', '"' + address + '"');
        }
        Files.writeString(file, text);
    }

    private static int portOffset(ProcessKind kind, int id) {
        return switch (kind) {
            case MEMBER -> 10 * id;
            case VENUE -> 100;
            case GATEWAY -> 110 + id;
            case FEED -> 120 + id;
            case EDGE -> 130;
            case CONNECT -> 140 + id;
            case CALC -> 150 + id;
            case RUNNER -> 160 + id;
            case BACKUP, OFFSITE, RISK ->
                throw new IllegalArgumentException("the reference cell has no " + kind.label());
        };
    }

    private static String name(Deployment deployment, DeployedProcess process) {
        return deployment.dataDirOf(process).toFile().getName();
    }

    /** Lets a ZooKeeper elect the gateway that trades. */
    public void addZooKeeper() throws IOException {
        append("deployment.zookeeper = \"" + place.address("zookeeper", DeploymentWriter.ZOOKEEPER) + '"');
    }

    /** Removes the bot, its runners, the edge and the notifier, and slows the market. Eight of seventeen JVMs remain. */
    public void makeSmall() throws IOException {
        final Config others = ConfigFactory.parseFile(file.toFile())
                .resolve()
                .getConfig("trading.strategies")
                .withoutPath(BOT);
        // In HOCON, an object merges with an earlier one, unless null stands between them.
        append("""
                trading { strategies = null, strategies = %s }
                deployment { runners = null, runners = {}, edge = "", connectors = [] }
                venue.speed = "0.1"
                """.formatted(others.root().render(ConfigRenderOptions.concise())));
        append(Harness.SMALL_REFERENCE.text());
    }

    /** Starts the processes and the strategies, and places the manual bracket. */
    public TradingCell start(Processes processes, Consumer<String> events) throws IOException {
        final Deployment deployment = Deployment.load(file);
        final Cell cell = new Cell(
                deployment, place, process -> processes.of(name(deployment, process), arguments(deployment, process)));
        return new TradingCell(cell, events, true, null, new TradingCell.Watcher() {
            @Override
            public void onObserver(CellObserver observer, String aeronDirectory) {}

            @Override
            public boolean configures() throws IOException {
                openPositions(cell, events);
                return true;
            }
        });
    }

    private void openPositions(Cell cell, Consumer<String> events) throws IOException {
        lockstep("apply");
        addMarketMaker();
        try (TraderChecks checks = new TraderChecks(cell, () -> {}, events)) {
            checks.awaitEntry(MAKER);
            placeBracket();
            if (!checks.hasEntered(MANUAL)) {
                // A gateway that loses its lease drops an unsent market order, and only the operator can repeat it.
                placeBracket();
            }
            startQuoting();
            // After the last command, which could time out while these JVMs start.
            events.accept("starting the standby gateway, and any edge, notifier and bot runners …");
            cell.startStandbys();
            if (installation.hasHedgedPositions()) {
                checks.awaitEntry(HEDGED);
            }
            checks.awaitProtection();
        }
    }

    void placeBracket() throws IOException {
        lockstep(
                "command",
                "submit",
                "--shard=BTCUSDT.spot#0",
                "BUY",
                "0.01",
                "--type=MARKET",
                "--bracket-stop=57000",
                "--bracket-take-profit=72000");
    }

    /** Lets the strategies on the bracket's shard sell near the market. Before the bracket's entry, that could cause a self-trade. */
    void startQuoting() throws IOException {
        lockstep("command", "set", MAKER, "halfSpreadPpm", "20");
        if (installation.hasHedgedPositions()) {
            append("trading.strategies.spread.parameters.active = 1");
            lockstep("apply", "--keep-removed");
        }
    }

    /** In release 0.5.0, {@code trading.strategies} cannot list an included strategy, so it gets a cell file with the derived shards. */
    void addMarketMaker() throws IOException {
        final Config derived = ConfigFactory.parseFile(
                        folder.resolve(DerivedCell.FILE).toFile())
                .withOnlyPath("cell");
        Files.writeString(
                folder.resolve("maker.conf"),
                ConfigFactory.parseString(MARKET_MAKER)
                        .withFallback(derived)
                        .root()
                        .render(ConfigRenderOptions.concise()));
        lockstep("command", "--cell=maker.conf", "apply", "--keep-removed");
    }

    /** Stops the strategies and the cell, and audits its log. */
    public static CellReport finish(TradingCell trading) throws IOException {
        for (final String strategy : strategies(trading.cell())) {
            trading.commands().tell(strategy, StrategyAction.STOP);
        }
        return trading.finish();
    }

    /** As under {@code up}, a machine's first feed runs with the pair lists. */
    private static List<String> arguments(Deployment deployment, DeployedProcess process) {
        final boolean isFirstFeed = deployment.all(ProcessKind.FEED).stream()
                .filter(feed -> feed.host().equals(process.host()))
                .limit(1)
                .anyMatch(process::equals);
        return isFirstFeed ? List.of(Deployment.SHARED) : deployment.arguments(process);
    }

    /** Runs a command in the deployment's folder, and returns its output. */
    String lockstep(String... arguments) throws IOException {
        return installation.run(folder, arguments);
    }

    void append(String lines) throws IOException {
        Files.writeString(file, "\n" + lines + "\n", StandardOpenOption.APPEND);
    }

    private String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ReferenceCell.class.getResourceAsStream(name), name)) {
            return coins.fillIn(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
