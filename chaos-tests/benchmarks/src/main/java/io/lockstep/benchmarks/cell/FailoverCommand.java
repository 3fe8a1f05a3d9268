package io.lockstep.benchmarks.cell;

import io.lockstep.benchmarks.cell.FailoverBench.Outcome;
import io.lockstep.benchmarks.cell.FailoverBench.Takeover;
import io.lockstep.benchmarks.cell.MachineLossBench.Roles;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.CellSettings;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.cell.CellReport;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench failover}: how long no order leaves when the leader dies. */
@Command(
        name = "failover",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Failover time: kills the leader of a trading cell repeatedly (kill -9), and measures the gap"
                        + " between orders at the venue. Then measures how long a stop takes after the loss of a whole machine.",
        footer = {
            "",
            "Exit codes: 0 measured, and the final audit passed; 1 an order was lost, duplicated or"
                    + " invented, or members differ; 2 it could not run."
        })
public final class FailoverCommand implements Callable<Integer> {
    private static final double NS_PER_MILLI = 1e6;
    private static final double NS_PER_SECOND = 1e9;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Mixin
    private CellSettings cell = new CellSettings();

    @Option(names = "--kills", paramLabel = "N", description = "Number of kills (default: 100; 2 with --quick).")
    private @Nullable Integer kills;

    @Option(
            names = "--machines",
            paramLabel = "N",
            description =
                    "Number of lost machines for each role (default: 6; 0 with --quick, --kills or --graceful). Without --kills, only these are measured.")
    private @Nullable Integer machines;

    @Option(
            names = "--graceful",
            description = "Stop the leader with SIGTERM instead of killing it, to measure a planned handover.")
    private boolean isGraceful;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "A setting of every member, as election-timeout=250ms; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--speed",
            paramLabel = "N",
            defaultValue = "2",
            description = "Speed of the market, which determines the order rate (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private String speed;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed of the market (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory to keep logs, archives and the ledger in; must be new or empty (default: a"
                    + " temporary directory).")
    private @Nullable Path dataDir;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final int count = options.orDefault(kills, 100, 2);
        if (count < 1) {
            throw new IOException("--kills must be at least 1, but is " + kills);
        }
        final int losses = options.orDefault(machines, kills == null && !isGraceful ? 6 : 0, 0);
        if (losses < 0) {
            throw new IOException("--machines must not be negative, but is " + losses);
        }
        final Path directory = directory();
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("load", "one-minute average before the run: " + Machine.load());
        final List<CellReport> reports = new ArrayList<>();
        if (kills != null || machines == null || losses == 0) {
            reports.add(measureKills(figures, directory, count));
        }
        if (losses > 0) {
            reports.add(measureLosses(figures, directory.toAbsolutePath().resolve("machines"), losses));
        }
        figures.say("", "one-minute load average after the run: " + Machine.load());
        reports.removeIf(CellReport::isGood);
        figures.add("failover.audit.wrong", reports.size(), "audits");
        figures.print();
        if (!reports.isEmpty()) {
            reports.forEach(report -> System.err.println(report.summary()));
            System.err.println("data: " + directory);
            return 1;
        }
        if (dataDir == null) {
            IoUtil.delete(directory.toFile(), true); // where something failed it stays, with the processes' logs
        }
        return 0;
    }

    private CellReport measureKills(Figures figures, Path directory, int count) throws IOException {
        final Outcome outcome = FailoverBench.run(
                new FailoverBench.Plan(directory, count, isGraceful, speed, seed, cell.harness(), settings),
                System.err::println);
        describe(figures, count);
        add(figures, outcome);
        return outcome.report();
    }

    private CellReport measureLosses(Figures figures, Path directory, int losses) throws IOException {
        final MachineLossBench.Outcome outcome = MachineLossBench.run(directory, losses, settings, System.err::println);
        figures.say(
                "losses",
                "A cell from init on three loopback addresses holds a position, alternately spot and USD-M. A member, a gateway and a"
                        + " feed get SIGSTOP, and the price falls between the stop and its backstop. The figures are median times until"
                        + " the stop arrives at the venue. machineMillis: the machine had the leader and the active gateway (max: the"
                        + " longest; leader: until the new leader's first log entry). ofGateway, ofLeader: it had only one of them."
                        + " ofFeed: it had neither. worstMachineMillis: the largest of these four medians.");
        figures.add("failover.worstMachineMillis", outcome.worstMedianMillis(), "ms");
        figures.add("failover.machineMillis", outcome.medianMillis(Roles.LEADER_AND_GATEWAY), "ms");
        figures.add("failover.machine.maxMillis", outcome.maxMillis(Roles.LEADER_AND_GATEWAY), "ms");
        figures.add("failover.machine.leaderMillis", outcome.leaderMillis(Roles.LEADER_AND_GATEWAY), "ms");
        figures.add("failover.machine.ofGatewayMillis", outcome.medianMillis(Roles.GATEWAY), "ms");
        figures.add("failover.machine.ofLeaderMillis", outcome.medianMillis(Roles.LEADER), "ms");
        figures.add("failover.machine.ofFeedMillis", outcome.medianMillis(Roles.FEED), "ms");
        figures.add("failover.machine.losses", losses, "machines");
        return outcome.report();
    }

    private Path directory() throws IOException {
        if (dataDir == null) {
            return Files.createTempDirectory("lockstep-bench-");
        }
        if (Files.exists(dataDir)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(dataDir)) {
                if (files.iterator().hasNext()) {
                    throw new IOException(dataDir + " is not empty: --data-dir must be a new or empty directory");
                }
            }
        }
        return dataDir;
    }

    private void describe(Figures figures, int count) {
        figures.say(
                "settings",
                String.format(
                        "Three members, paper venue, feed and order gateway, each in its own process on this machine."
                                + " The cell has %s%s. Strategies of ops/config/cell.conf, with market makers"
                                + " that requote at most every 40 ms. Synthetic market at speed %s.",
                        cell.describe(), settings.isEmpty() ? "" : ", with " + String.join(", ", settings), speed));
        figures.say(
                "method",
                String.format(
                        "The leader is killed %d times (%s), each time after the previous one has caught up."
                                + " Failover time: the gap between orders at the venue, by its clock. heartbeat: from the kill"
                                + " to the start of the election. election: from there to the new leader's first log entry."
                                + " feed: from that entry to the first market data in the log. order: from that entry to the"
                                + " first order at the venue. orderWait: the mean wait for the next order without a failure."
                                + " longestOther: the longest gap without a kill. extraElections: leadership terms that no kill"
                                + " caused. Percentiles by nearest rank.",
                        count, isGraceful ? "SIGTERM" : "kill -9"));
    }

    private static void add(Figures figures, Outcome outcome) {
        figures.add("failover.kills", outcome.takeovers().size(), "kills");
        addAll(figures, "failover.", outcome, takeover -> takeover.gap().lengthNs());
        addAll(figures, "failover.heartbeat.", outcome, takeover -> takeover.missedNs() - takeover.killedNs());
        addAll(
                figures,
                "failover.election.",
                outcome,
                takeover -> takeover.term().beganNs() - takeover.missedNs());
        addAll(
                figures,
                "failover.feed.",
                outcome,
                takeover -> takeover.term().fedNs() - takeover.term().beganNs());
        addAll(
                figures,
                "failover.order.",
                outcome,
                takeover -> takeover.gap().toNs() - takeover.term().beganNs());
        final OrderDensity stream = OrderDensity.of(
                outcome.arrivalsNs(),
                outcome.takeovers().stream().map(Takeover::gap).toList());
        figures.add("failover.orders", outcome.arrivalsNs().size(), "orders");
        figures.add("failover.ordersPerSecond", stream.perNs() * NS_PER_SECOND, "orders/s");
        figures.add("failover.orderWaitMillis", stream.waitNs() / NS_PER_MILLI, "ms");
        figures.add("failover.longestOtherMillis", stream.longestNs() / NS_PER_MILLI, "ms");
        figures.add(
                "failover.extraElections",
                outcome.report().terms().count() - 1 - outcome.takeovers().size(),
                "elections");
    }

    private static void addAll(Figures figures, String name, Outcome outcome, ToLongFunction<Takeover> length) {
        final long[] sorted =
                outcome.takeovers().stream().mapToLong(length).sorted().toArray();
        figures.add(name + "minMillis", sorted[0] / NS_PER_MILLI, "ms");
        for (int percentile : new int[] {50, 90, 99}) {
            final int rank = Math.ceilDiv(percentile * sorted.length, 100);
            figures.add(name + "p" + percentile + "Millis", sorted[rank - 1] / NS_PER_MILLI, "ms");
        }
        figures.add(name + "maxMillis", sorted[sorted.length - 1] / NS_PER_MILLI, "ms");
    }
}
