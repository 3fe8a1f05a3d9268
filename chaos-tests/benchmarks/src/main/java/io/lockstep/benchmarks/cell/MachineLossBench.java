package io.lockstep.benchmarks.cell;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.LeaderTerms;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.chaostests.reference.Installation;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.BookFeeds;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Freezes the leader, the active gateway and a feed together, and moves the price through a stop. Their ports stay open, so peers see only silence. */
final class MachineLossBench {
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final String TIMEOUTS = "timeouts are now ";
    private static final String STOP = "58800";

    /** Relative to a price of 60,000: halfway between the stop and its backstop. */
    private static final String CROSSED_LEVEL = "0.975";

    /** The median times from a loss to the new leader's first entry and to the stop's arrival at the venue, and the latter's maximum. */
    record Outcome(double leaderMillis, double stopMillis, double maxStopMillis, CellReport report) {}

    private final TradingCell trading;
    private final Cell cell;
    private final StatusClient http;

    private MachineLossBench(TradingCell trading, StatusClient http) {
        this.http = http;
        this.trading = trading;
        cell = trading.cell();
    }

    /** @param settings of every member, PATH=VALUE */
    static Outcome run(Path directory, int losses, List<String> settings, Consumer<String> progress)
            throws IOException {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(10));
                TradingCell trading = new TradingCell(init(directory, settings), progress, false)) {
            final MachineLossBench bench = new MachineLossBench(trading, http);
            final long[] lostNs = new long[losses];
            final double[] stopMillis = new double[losses];
            for (int i = 0; i < losses; i++) {
                final int shardId = i % 2;
                bench.awaitRedundancy(shardId);
                bench.openPosition(shardId);
                bench.awaitCalm();
                lostNs[i] = bench.loseMachine(shardId);
                stopMillis[i] = (bench.stopArrivalNs(lostNs[i]) - lostNs[i]) / 1e6;
                progress.accept(String.format(
                        "lost machine %d of %d: the stop arrived after %,.0f ms", i + 1, losses, stopMillis[i]));
            }
            bench.awaitRedundancy(0);
            final CellReport report = trading.finish();
            final double[] leaderMillis = new double[losses];
            for (int i = 0; i < losses; i++) {
                final LeaderTerms.Term term =
                        Objects.requireNonNull(report.terms().after(lostNs[i]));
                leaderMillis[i] = (term.beganNs() - lostNs[i]) / 1e6;
            }
            return new Outcome(
                    Median.of(leaderMillis),
                    Median.of(stopMillis),
                    DoubleStream.of(stopMillis).max().orElseThrow(),
                    report);
        }
    }

    private static Cell init(Path directory, List<String> settings) throws IOException {
        final Installation installation = Installation.current();
        final Path logs = Files.createDirectories(Cell.logs(directory.resolve("data")));
        final ThisMachine place = ThisMachine.withFreePorts(logs);
        Shell.withTimeout(Duration.ofMinutes(2))
                .require(installation.command(
                        directory,
                        List.of("init", "--hosts=127.0.0.1,127.0.0.2,127.0.0.3", "--base-port=" + place.basePort())));
        // As init derives it for a strategy's pairs.
        final String placeWithin = ConfigFiles.load("trading", null, List.of()).getString("limits.place-within");
        final Path file = Files.writeString(
                directory.resolve("lockstep.conf"),
                """

                %s
                deployment.edge = ""
                cell { strategies = [], btc.place-within = %s }
                node { %s }
                """.formatted(Harness.REFERENCE.text(), placeWithin, String.join(", ", settings)),
                StandardOpenOption.APPEND);
        final Deployment deployment = Deployment.load(file);
        return new Cell(
                deployment,
                place,
                process -> new ChildProcess(
                        deployment.dataDirOf(process).toFile().getName(),
                        logs,
                        installation.command(directory, deployment.arguments(process))));
    }

    private void awaitRedundancy(int shardId) throws IOException {
        for (final DeployedProcess process : cell.deployment().processes()) {
            trading.await(
                    process.name() + " to be healthy",
                    () -> http.page(process.status(), "/health").isPresent());
        }
        awaitShard(shardId, "two feeds and a gateway", MachineLossBench::isServed);
    }

    /** The restarted JVMs share this machine's cores, and can make the members lengthen their timeouts. */
    private void awaitCalm() throws IOException {
        final long startNs = System.nanoTime();
        trading.await("the warm-up", () -> System.nanoTime() - startNs > WARM_UP.toNanos());
        for (final CellProcess member : cell.members()) {
            trading.await(member.name() + " to return to its configured timeouts", () -> {
                final String log = Files.readString(Path.of(member.log()));
                final int change = log.lastIndexOf(TIMEOUTS);
                return change < log.lastIndexOf(" runs, status at ") || log.startsWith(TIMEOUTS + "1 ", change);
            });
        }
    }

    private static boolean isServed(Shard shard) {
        final BookFeeds feeds = shard.book().feeds();
        return shard.account().isLeased()
                && feeds.size() == 2
                && IntStream.range(0, 2).allMatch(i -> feeds.at(i).state() == FeedState.SYNCED);
    }

    private void openPosition(int shardId) throws IOException {
        final Map<String, String> bracket = Map.of(
                "shard", Integer.toString(shardId),
                "side", "BUY",
                "type", "MARKET",
                "quantity", "0.01",
                "retries", "5",
                "bracketStop", STOP,
                "bracketTakeProfit", "72000");
        trading.commands().execute(new ObjectMapper().convertValue(bracket, PlaceOrder.class));
        awaitShard(shardId, "the backstop", shard -> {
            final SyntheticOrder backstop = shard.backstops().first();
            return backstop != null
                    && backstop.state().isOnBook()
                    && shard.account().unsettled() == 0;
        });
    }

    /** Returns the time of the loss, after the stop has ended and the lost processes have been started again. */
    private long loseMachine(int shardId) throws IOException {
        trading.await("a leader", () -> trading.leader() != null);
        final int holder = trading.observer()
                .ask(host -> host.state().shards().get(shardId).account().holderGatewayId());
        final List<CellProcess> lost = List.of(
                Objects.requireNonNull(trading.leader()),
                cell.gateways().get(holder - 1),
                cell.feeds().get(holder - 1));
        final long lostNs = ProcessClock.epochNs();
        try {
            for (final CellProcess process : lost) {
                ((ChildProcess) process).pause();
            }
            setPriceLevel(CROSSED_LEVEL);
            awaitShard(
                    shardId,
                    "the stop's fill",
                    shard -> shard.orders().first() == null && shard.backstops().first() == null);
        } finally {
            lost.forEach(CellProcess::kill);
        }
        setPriceLevel("1");
        for (final CellProcess process : lost) {
            process.start();
        }
        return lostNs;
    }

    /** The order of a triggered backstop has an algoId. */
    private long stopArrivalNs(long lostNs) throws IOException {
        return VenueLedgerFile.read(cell.ledger()).stream()
                .filter(line -> line.isOrder() && line.timeNs() > lostNs)
                .filter(line -> "MARKET".equals(line.fields().get("type"))
                        && "0".equals(line.fields().getOrDefault("algoId", "0")))
                .findFirst()
                .orElseThrow(
                        () -> new IOException("the backstop closed the position before the stop; see " + cell.ledger()))
                .timeNs();
    }

    private void setPriceLevel(String level) throws IOException {
        final URI event = URI.create("http://"
                + cell.deployment().all(ProcessKind.VENUE).getFirst().status() + "/admin/event?price-level=" + level);
        if (http.send("POST", event).statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("the paper venue rejected " + event);
        }
    }

    private void awaitShard(int shardId, String what, Predicate<Shard> condition) throws IOException {
        BackstopCommand.await(trading, shardId, what, condition);
    }
}
