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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Freezes a member, a gateway and a feed together, and moves the price through a stop. Their ports stay open, so peers see only silence. */
final class MachineLossBench {
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final String TIMEOUTS = "timeouts are now ";
    private static final String STOP = "58800";

    /** Relative to a price of 60,000: halfway between the stop and its backstop. */
    private static final String CROSSED_LEVEL = "0.975";

    /** The roles of the lost machine. It has a follower if not the leader, the standby if not the active gateway, and always a feed. */
    enum Roles {
        LEADER_AND_GATEWAY(true, true),
        GATEWAY(false, true),
        LEADER(true, false),
        FEED(false, false);

        private final boolean hasLeader;
        private final boolean hasActiveGateway;

        Roles(boolean hasLeader, boolean hasActiveGateway) {
            this.hasLeader = hasLeader;
            this.hasActiveGateway = hasActiveGateway;
        }
    }

    /** @param stopMillis from the loss to the stop's arrival at the venue */
    record Loss(Roles roles, long lostNs, double stopMillis) {}

    record Outcome(List<Loss> losses, CellReport report) {
        double medianMillis(Roles roles) {
            return Median.of(of(roles).mapToDouble(Loss::stopMillis).toArray());
        }

        double maxMillis(Roles roles) {
            return of(roles).mapToDouble(Loss::stopMillis).max().orElseThrow();
        }

        double worstMedianMillis() {
            return Stream.of(Roles.values())
                    .mapToDouble(this::medianMillis)
                    .max()
                    .orElseThrow();
        }

        /** The median time from a loss to the new leader's first entry. */
        double leaderMillis(Roles roles) {
            return Median.of(of(roles)
                    .mapToLong(Loss::lostNs)
                    .mapToDouble(
                            lostNs -> (Objects.requireNonNull(report.terms().after(lostNs))
                                                    .beganNs()
                                            - lostNs)
                                    / 1e6)
                    .toArray());
        }

        private Stream<Loss> of(Roles roles) {
            return losses.stream().filter(loss -> loss.roles() == roles);
        }
    }

    private final TradingCell trading;
    private final Cell cell;
    private final StatusClient http;

    private MachineLossBench(TradingCell trading, StatusClient http) {
        this.http = http;
        this.trading = trading;
        cell = trading.cell();
    }

    /** @param settings of every member, PATH=VALUE */
    static Outcome run(Path directory, int rounds, List<String> settings, Consumer<String> progress)
            throws IOException {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(10));
                TradingCell trading = new TradingCell(init(directory, settings), progress, false)) {
            final MachineLossBench bench = new MachineLossBench(trading, http);
            final List<Loss> losses = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                for (final Roles roles : Roles.values()) {
                    final Loss loss = bench.measure(roles, round % 2);
                    losses.add(loss);
                    progress.accept(String.format(
                            "round %d of %d, lost %s: the stop arrived after %,.0f ms",
                            round + 1, rounds, roles, loss.stopMillis()));
                }
            }
            bench.awaitRedundancy(0);
            return new Outcome(losses, trading.finish());
        }
    }

    private Loss measure(Roles roles, int shardId) throws IOException {
        awaitRedundancy(shardId);
        openPosition(shardId);
        awaitCalm();
        final long lostNs = loseMachine(roles, shardId);
        return new Loss(roles, lostNs, (stopArrivalNs(lostNs) - lostNs) / 1e6);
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
    private long loseMachine(Roles roles, int shardId) throws IOException {
        trading.await("a leader", () -> trading.leader() != null);
        final int holder = trading.observer()
                .ask(host -> host.state().shards().get(shardId).account().holderGatewayId());
        final CellProcess leader = Objects.requireNonNull(trading.leader());
        final int index =
                roles.hasActiveGateway ? holder - 1 : holder % cell.gateways().size();
        final List<CellProcess> lost = List.of(
                cell.members().stream()
                        .filter(member -> member.equals(leader) == roles.hasLeader)
                        .findFirst()
                        .orElseThrow(),
                cell.gateways().get(index),
                cell.feeds().get(index));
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
