package io.lockstep.benchmarks.cell;

import io.lockstep.benchmarks.cell.CellRun.Outcome;
import io.lockstep.benchmarks.cell.CellRun.Pace;
import io.lockstep.benchmarks.cluster.ClusterRun;
import io.lockstep.benchmarks.cluster.ClusterRun.Load;
import io.lockstep.benchmarks.cluster.ClusterRun.Service;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.CellSettings;
import io.lockstep.benchmarks.measure.CpuUsage;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench cell}: the demo's cell, as people see it. */
@Command(
        name = "cell",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Tick-to-order latency, hop by hop, under the load of lockstep demo --strategy load.",
            "Also measures CPU and memory use, with and without market data, and compares it with an echo cluster."
        },
        footer = {"", "Exit codes: 0 measured, and the final audit passed; 1 the audit failed; 2 it could not run."})
public final class CellCommand implements Callable<Integer> {
    /** About as many inputs as the demo's market makes. */
    private static final int ECHO_RATE = 500;

    private static final double NS_PER_SECOND = 1e9;
    private static final double NS_PER_MILLI = 1e6;
    private static final double MICROS_PER_MILLI = 1e3;
    private static final double THOUSAND = 1e3;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Mixin
    private CellSettings settings = new CellSettings();

    @Option(names = "--seconds", paramLabel = "N", description = "Duration in seconds (default: 120; 3 with --quick).")
    private @Nullable Integer seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Warm-up after the first order, in seconds (default: 60; 1 with --quick).")
    private @Nullable Integer warmUp;

    @Option(
            names = "--idle",
            paramLabel = "N",
            description =
                    "Duration of the idle measurement in seconds, after twice the warm-up (default: 30; 0 with --quick).")
    private @Nullable Integer idle;

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "10",
            description = "Also list the N busiest threads (default: ${DEFAULT-VALUE}).")
    private int threads;

    @Option(
            names = "--small",
            description = "Measure only one person's cell: its memory, its idle CPU use and the failover of its bot.")
    private boolean isOnlySmall;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final int length = options.orDefault(seconds, 120, 3);
        final int idleLength = options.orDefault(idle, 30, 0);
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        say(figures, length);
        final Path directory = Files.createTempDirectory("lockstep-bench-");
        if (isOnlySmall) {
            addSmallCell(figures, directory, Math.max(1, idleLength));
            figures.print();
            IoUtil.delete(directory.toFile(), true);
            return 0;
        }
        final var echo = ClusterRun.run(
                Service.ECHO,
                new Load(ECHO_RATE, options.orDefault(null, 10, 1)),
                settings.members(),
                directory.resolve("echo"));
        figures.add("cell.echo.p50Millis", echo.micros(50) / MICROS_PER_MILLI, "ms");
        figures.add("cell.echo.p99Millis", echo.micros(99) / MICROS_PER_MILLI, "ms");
        figures.add("cell.echo.cores", echo.cores(), "cores");
        final int warmUpLength = options.orDefault(warmUp, 60, 1);
        final Outcome trading =
                CellRun.run(Pace.USUAL, settings.harness(), directory.resolve("cell"), warmUpLength, length);
        add(figures, trading);
        boolean isGood = isGood(trading);
        if (idleLength > 0) {
            // What is done seldom takes longer to be worth compiling.
            final Outcome still = CellRun.run(
                    Pace.STILL, settings.harness(), directory.resolve("idle"), 2 * warmUpLength, idleLength);
            figures.add("cell.idle.cores", still.cores(), "cores");
            isGood &= isGood(still);
            addSmallCell(figures, directory, idleLength);
        }
        figures.print();
        if (!isGood) {
            System.err.println("data: " + directory);
            return 1;
        }
        IoUtil.delete(directory.toFile(), true);
        return 0;
    }

    private void addSmallCell(Figures figures, Path directory, int seconds) throws IOException {
        if (!SmallCell.canRun()) {
            System.err.println(
                    "skipped cell.small and cell.botFailoverSeconds: they need Linux, and Python with pandas");
            return;
        }
        figures.say(
                "small",
                "A dry run from init --bot and up, with 20 pairs of 5m bars, the dashboard and a pandas bot, on a still market. Memory is the PSS of all its processes. Bot failover: from freezing one of three machines, which are loopback addresses, until the successor handles a current bar.");
        SmallCell.measureFootprint(directory.resolve("small"), 2 * options.orDefault(warmUp, 60, 1), seconds, figures);
        SmallCell.measureFailover(directory.resolve("failover"), figures);
    }

    private static boolean isGood(Outcome outcome) {
        if (!outcome.report().isGood()) {
            System.err.println(outcome.report().summary());
        }
        return outcome.report().isGood();
    }

    private static void say(Figures figures, int length) {
        figures.say("machine", Machine.describe());
        figures.say("load", "one-minute average before the run: " + Machine.load());
        figures.say(
                "settings",
                "The demo's cell: three members, paper venue, feed and order gateway, each in its own"
                        + " process; the synthetic market and the strategies of ops/config/cell.conf.");
        figures.say(
                "method",
                String.format(
                        "%d s after the warm-up. Tick to order: from the feed's receipt of a quote to the arrival of"
                                + " its order at the venue. Each hop ends when: feed, the quote is in the leader's log; cluster,"
                                + " the gateway has the order; gateway, the order reaches the venue; venue, it is accepted."
                                + " Hedge: afterwards, from the gateway's receipt of a spot fill to its hedge's arrival at the perpetual's market."
                                + " Echo: %d messages a second. desk is the benchmark's own process.",
                        length, ECHO_RATE));
    }

    private void add(Figures figures, Outcome outcome) {
        figures.add("cell.firstOrderSeconds", outcome.startSeconds(), "s");
        figures.add("cell.inputsPerSecond", outcome.inputs() / outcome.seconds(), "inputs/s");
        figures.add("cell.orders", (double) outcome.tickToOrder().count(), "orders");
        figures.add("cell.tickToOrder.p50Millis", outcome.tickToOrder().p50() / MICROS_PER_MILLI, "ms");
        figures.add("cell.tickToOrder.p99Millis", outcome.tickToOrder().p99() / MICROS_PER_MILLI, "ms");
        figures.add("cell.hedge.p50Millis", outcome.hedgeMillis(), "ms");
        figures.add(
                "cell.hedge.ratio",
                outcome.hedgeMillis() * MICROS_PER_MILLI / outcome.tickToOrder().p50(),
                "times");
        outcome.hops().forEach((hop, micros) -> {
            final String name = "cell.hop." + hop.name().toLowerCase(Locale.ROOT);
            figures.add(name + ".p50Millis", micros.getValueAtPercentile(50) / MICROS_PER_MILLI, "ms");
            figures.add(name + ".p99Millis", micros.getValueAtPercentile(99) / MICROS_PER_MILLI, "ms");
        });
        outcome.processes().forEach((process, use) -> {
            add(figures, "cell." + process, use, outcome);
            figures.add(
                    "cell." + process + ".processorMillisPerThousandInputs",
                    use.processorNs() / NS_PER_MILLI * THOUSAND / outcome.inputs(),
                    "ms");
        });
        outcome.threads().entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, CpuUsage> thread) ->
                                thread.getValue().processorNs())
                        .reversed())
                .limit(threads)
                .forEach(thread -> add(figures, "cell.thread." + thread.getKey(), thread.getValue(), outcome));
        figures.add("cell.cores", outcome.cores(), "cores");
        figures.add(
                "cell.processorMillisPerThousandInputs",
                outcome.cores() * outcome.seconds() * THOUSAND * THOUSAND / outcome.inputs(),
                "ms");
    }

    private static void add(Figures figures, String name, CpuUsage use, Outcome outcome) {
        figures.add(name + ".cores", use.processorNs() / NS_PER_SECOND / outcome.seconds(), "cores");
        figures.add(name + ".wakeUpsPerSecond", use.wakeUps() / outcome.seconds(), "wakes/s");
    }
}
