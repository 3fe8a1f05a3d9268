package io.lockstep.benchmarks.cell;

import io.lockstep.benchmarks.cell.CellRun.Outcome;
import io.lockstep.benchmarks.cluster.ClusterRun;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.CellSettings;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.cell.Cell;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench scale}: a large cell at rising input rates, against an echo cluster. */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "A cell with many instruments, accounts and strategies at rising input rates, against an echo cluster.",
        footer = {"", "Exit codes: 0 measured, and every audit passed; 1 an audit failed; 2 it could not run."})
public final class ScaleCommand implements Callable<Integer> {
    private static final int MAX_P50_RATIO = 3;
    private static final int MAX_P99_RATIO = 5;

    /** The share of the offered events that must be in the log. The rest allows for the ends of the measurement. */
    private static final double MIN_LOGGED = 0.98;

    /** The processes that are not part of the cell: the source, and this benchmark. */
    private static final Set<String> OUTSIDE = Set.of("venue", "desk");

    private static final int MAX_INSTRUMENTS = 250;
    private static final int MAX_ACCOUNTS = 64;
    private static final double MICROS_PER_MILLI = 1e3;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Mixin
    private CellSettings settings = new CellSettings();

    @Option(
            names = "--rates",
            paramLabel = "N",
            split = ",",
            description = "Market events a second of each step (default: 2000,5000,10000,20000; 500 with --quick).")
    private @Nullable List<Integer> rates;

    @Option(
            names = "--instruments",
            paramLabel = "N",
            description = "Instruments, each with one strategy (default: 200; 8 with --quick).")
    private @Nullable Integer instruments;

    @Option(names = "--accounts", paramLabel = "N", description = "Accounts (default: 10; 4 with --quick).")
    private @Nullable Integer accounts;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of each step in seconds (default: 30; 2 with --quick).")
    private @Nullable Integer seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Warm-up of each step in seconds (default: 45; 1 with --quick).")
    private @Nullable Integer warmUp;

    @Option(
            names = "--recordings",
            paramLabel = "FILES",
            description =
                    "Also measure the disk space a day for hourly bars on 20 pairs, from these recordings of one period (default --seconds: 180). Without --rates, measure only that.")
    private @Nullable String recordings;

    @Option(
            names = "--full-recording",
            description = "With --recordings, log all market data instead of only what the bars need.")
    private boolean isFullRecording;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final ScaleCell cell =
                new ScaleCell(options.orDefault(instruments, 200, 8), options.orDefault(accounts, 10, 4));
        final TreeSet<Integer> steps = new TreeSet<>(
                rates != null ? rates : options.quick() ? List.of(500) : List.of(2_000, 5_000, 10_000, 20_000));
        final int length = options.orDefault(seconds, 30, 2);
        requireEven("--instruments", cell.instruments(), 4, MAX_INSTRUMENTS);
        requireEven("--accounts", cell.accounts(), 2, Math.min(MAX_ACCOUNTS, cell.instruments()));
        if (steps.isEmpty() || steps.first() < 1 || length < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--rates and --seconds must be positive, but are " + steps + " and " + length);
        }
        if (isFullRecording && recordings == null) {
            throw new ParameterException(spec.commandLine(), "--full-recording needs --recordings");
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("load", "one-minute average before the run: " + Machine.load());
        final Path directory = Files.createTempDirectory("lockstep-bench-");
        if (recordings != null) {
            final Path step = directory.resolve("disk");
            final DiskPerDay disk = new DiskPerDay(recordings, isFullRecording);
            if (!passesAudit(disk.run(settings.harness(), step, options.orDefault(seconds, 180, 2), figures), step)) {
                return 1;
            }
        }
        if ((recordings == null || rates != null) && !measureRates(cell, steps, length, directory, figures)) {
            return 1;
        }
        figures.print();
        IoUtil.delete(directory.toFile(), true);
        return 0;
    }

    /** Returns whether every audit passed. */
    private boolean measureRates(ScaleCell cell, Set<Integer> steps, int length, Path directory, Figures figures)
            throws IOException {
        figures.say(
                "settings", cell.instruments() + " instruments and market makers, " + cell.accounts() + " accounts");
        final int warm = options.orDefault(warmUp, 45, 1);
        boolean areAllSustained = true;
        double sustained = 0;
        double storedBytesPerEvent = 0;
        for (final int rate : steps) {
            final Path step = directory.resolve("cell-" + rate);
            final Outcome outcome = CellRun.run(
                    new Cell(step, cell.plan(settings.harness(), rate, warm + length, step)), true, warm, length);
            if (!passesAudit(outcome, step)) {
                return false;
            }
            final StoredLog log = StoredLog.measure(step, outcome.log());
            storedBytesPerEvent = log.bytesPerEvent();
            IoUtil.delete(step.toFile(), true);
            final ClusterRun.Outcome echo = ClusterRun.run(
                    ClusterRun.Service.ECHO,
                    new ClusterRun.Load(rate, length),
                    settings.members(),
                    directory.resolve("echo"));
            printStep("scale.at" + rate, outcome, log, echo);
            areAllSustained &= log.marketEvents() >= MIN_LOGGED * rate * outcome.seconds()
                    && outcome.tickToOrder().count() > 0
                    && outcome.tickToOrder().p50() <= MAX_P50_RATIO * echo.micros(50)
                    && outcome.tickToOrder().p99() <= MAX_P99_RATIO * echo.micros(99);
            sustained = areAllSustained ? rate : sustained;
        }
        figures.add("scale.sustainedInputsPerSecond", sustained, "inputs/s");
        figures.add("scale.storedBytesPerEvent", storedBytesPerEvent, "bytes");
        return true;
    }

    private static boolean passesAudit(Outcome outcome, Path data) {
        if (!outcome.report().isGood()) {
            System.err.println(outcome.report().summary() + System.lineSeparator() + "data: " + data);
        }
        return outcome.report().isGood();
    }

    /** Printed at once, so that a later step's failure does not lose it. */
    private void printStep(String step, Outcome cell, StoredLog log, ClusterRun.Outcome echo) {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        addLatency(figures, step, cell, echo);
        addResources(figures, step, cell);
        addCosts(figures, step, cell, log);
        figures.print();
    }

    private void requireEven(String option, int value, int min, int max) {
        if (value < min || value > max || value % 2 != 0) {
            throw new ParameterException(
                    spec.commandLine(),
                    option + " must be an even number from " + min + " to " + max + ", but is " + value);
        }
    }

    private static void addLatency(Figures figures, String step, Outcome cell, ClusterRun.Outcome echo) {
        figures.add(step + ".inputsPerSecond", cell.inputs() / cell.seconds(), "inputs/s");
        figures.add(step + ".orders", (double) cell.tickToOrder().count(), "orders");
        figures.add(step + ".conflatedPerSecond", cell.conflated() / cell.seconds(), "updates/s");
        addMillis(figures, step + ".tickToOrder", (double) cell.tickToOrder().p50(), (double)
                cell.tickToOrder().p99());
        cell.hops()
                .forEach((hop, micros) -> addMillis(
                        figures,
                        step + ".hop." + hop.name().toLowerCase(Locale.ROOT),
                        (double) micros.getValueAtPercentile(50),
                        (double) micros.getValueAtPercentile(99)));
        addMillis(figures, step + ".echo", echo.micros(50), echo.micros(99));
        figures.add(step + ".echo.cores", echo.cores(), "cores");
    }

    private static void addMillis(Figures figures, String name, double p50Micros, double p99Micros) {
        figures.add(name + ".p50Millis", p50Micros / MICROS_PER_MILLI, "ms");
        figures.add(name + ".p99Millis", p99Micros / MICROS_PER_MILLI, "ms");
    }

    private static void addResources(Figures figures, String step, Outcome cell) {
        cell.processes()
                .forEach((process, use) -> figures.add(
                        step + "." + process + ".cores", use.processorNs() / 1e9 / cell.seconds(), "cores"));
        figures.add(step + ".cores", cell.cores(), "cores");
        cell.residentBytes()
                .forEach((process, bytes) ->
                        figures.add(step + "." + process + ".residentMegabytes", bytes / 1e6, "MB"));
    }

    private static void addCosts(Figures figures, String step, Outcome cell, StoredLog log) {
        final double logBytes = (double) (cell.log().to() - cell.log().from());
        final double events = (double) log.marketEvents();
        final long cpuNs = cell.processes().entrySet().stream()
                .filter(process -> !OUTSIDE.contains(process.getKey()))
                .mapToLong(process -> process.getValue().processorNs())
                .sum();
        figures.add(step + ".eventsPerSecond", events / cell.seconds(), "events/s");
        figures.add(step + ".eventsPerEntry", events / log.marketEntries(), "events");
        figures.add(step + ".cpuMicrosPerEvent", cpuNs / 1e3 / events, "us");
        figures.add(step + ".logBytesPerSecond", logBytes / cell.seconds(), "bytes/s");
        figures.add(step + ".logBytesPerInput", logBytes / cell.inputs(), "bytes");
        figures.add(step + ".logBytesPerEvent", logBytes / events, "bytes");
        figures.add(step + ".storedBytesPerEvent", log.bytesPerEvent(), "bytes");
    }
}
