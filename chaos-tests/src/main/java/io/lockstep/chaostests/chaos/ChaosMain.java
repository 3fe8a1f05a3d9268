package io.lockstep.chaostests.chaos;

import io.lockstep.cell.demo.Durations;
import io.lockstep.chaostests.chaos.containers.Images;
import io.lockstep.chaostests.connect.ConnectChaos;
import io.lockstep.chaostests.firm.FirmChaos;
import io.lockstep.chaostests.kubernetes.KubernetesChaos;
import io.lockstep.chaostests.python.BotChaos;
import io.lockstep.chaostests.python.WorkerChaos;
import io.lockstep.chaostests.reference.StoredCell;
import io.lockstep.codecs.Release;
import io.lockstep.services.ResultTable;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep chaos}. */
@Command(
        name = "lockstep chaos",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Runs the reference cell in containers, and injects faults. After recovery it checks that no order was lost,"
                    + " duplicated or invented, that all members have the same state, that each strategy can enter, and that each position's"
                    + " stop and backstop are there. Then the price crosses the stops. Needs a local Docker engine, and Python with NumPy; the image is built from ops/docker."
        },
        footer = {
            "",
            "Durations are written like 500ms, 60s, 5m or 1h.",
            "Exit codes: 0 passed; 1 a run failed or timed out; 2 it could not run."
        })
public final class ChaosMain implements Callable<Integer> {
    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            description = "Run only this scenario (default: all in turn). --list shows them.")
    private @Nullable String scenario;

    @Option(
            names = "--part",
            paramLabel = "I/N",
            description = "Run only every Nth scenario, beginning with number I (default: 1/1).")
    private String part = "1/1";

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Random seed of faults and market; each further run uses the next one (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Start no further run after this time (default: each scenario once).")
    private @Nullable Duration duration;

    @Option(
            names = "--attack",
            paramLabel = "DURATION",
            defaultValue = "40s",
            description = "Minimum duration of the faults in each run; every fault is applied at least once (default:"
                    + " ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private Duration attack;

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "20",
            description =
                    "Number of kills in the scenario connect, which runs only on request (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(
            names = "--image",
            paramLabel = "FILE",
            description = "The image for the scenario kubernetes, from package --image (default: build one).")
    private @Nullable Path imageFile;

    @Option(names = "--list", description = "List the scenarios.")
    private boolean list;

    @Option(names = "--json", description = "Print a JSON object at the end.")
    private boolean json;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description =
                    "Keep the files of all runs here (default: only those of failed runs, in a temporary directory).")
    private @Nullable Path report;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Adds a row with the results to a table in this Markdown file.")
    private @Nullable Path record;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ChaosMain())
                .registerConverter(Duration.class, new Durations())
                .execute(args));
    }

    @Override
    public Integer call() {
        try {
            if (list) {
                for (Scenario each : Scenario.values()) {
                    System.out.printf("%-20s %s%n", each.word(), each.what());
                }
                onRequest().forEach(each -> System.out.printf("%-20s %s%n", each.name, each.description));
                return 0;
            }
            if (scenario != null && !part.equals("1/1")) {
                throw new IllegalArgumentException("--scenario and --part exclude each other: use one");
            }
            for (Named each : onRequest()) {
                if (each.name.equals(scenario)) {
                    return runOnce(each);
                }
            }
            return run();
        } catch (IOException
                | UncheckedIOException
                | IllegalArgumentException
                | IllegalStateException
                | TestAbortedException e) {
            System.err.println("lockstep chaos: " + e.getMessage());
            return 2;
        }
    }

    private record Named(String name, String description, ScenarioRunner.Script script) {}

    /** The scenarios that need no containers of ours, and run only by name. */
    private List<Named> onRequest() {
        return List.of(
                new Named("connect", ConnectChaos.DESCRIPTION, run -> ConnectChaos.run(run, kills)),
                new Named("kubernetes", KubernetesChaos.DESCRIPTION, run -> KubernetesChaos.run(run, imageFile)),
                new Named("stored-cell", StoredCell.DESCRIPTION, StoredCell::run),
                new Named("bot", BotChaos.DESCRIPTION, BotChaos::run),
                new Named("worker", WorkerChaos.DESCRIPTION, WorkerChaos::run),
                new Named(FirmChaos.NAME, FirmChaos.DESCRIPTION, FirmChaos::run));
    }

    private int runOnce(Named named) throws IOException {
        if (kills < 0) {
            throw new IllegalArgumentException("--kills must not be negative, but is " + kills);
        } else if (duration != null || record != null) {
            throw new IllegalArgumentException("the scenario " + named.name + " runs once: omit --for and --record");
        } else if (named.name.equals(FirmChaos.NAME) && !FirmChaos.isIsolated()) {
            return FirmChaos.runIsolated(
                    ChaosMain.class, spec.commandLine().getParseResult().originalArgs());
        }
        final Path directory =
                report == null ? Files.createTempDirectory("lockstep-chaos-") : report.resolve(named.name + "-" + seed);
        if (report != null && Files.exists(directory)) {
            throw new IOException(directory + " exists: choose another --report or --seed");
        }
        final ScenarioRunner run = new ScenarioRunner(directory, seed, System.out::println).execute(named.script);
        final int exitCode = run.finish(report != null);
        if (json) {
            System.out.println(run.json());
        }
        return exitCode;
    }

    private int run() throws IOException {
        final List<Scenario> selected = scenario == null ? Scenario.part(part) : List.of(Scenario.of(scenario));
        final ResultTable table = record == null ? null : new ResultTable(record, ChaosTotals.HEAD);
        final String image = Images.build(ScenarioRunner.home());
        final Path directory = report == null ? Files.createTempDirectory("lockstep-chaos-") : report;
        final ChaosTotals totals = new ChaosTotals();
        final AtomicBoolean isStopping = new AtomicBoolean();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> isStopping.set(true), "stopping"));
        final long startNs = System.nanoTime();
        for (int run = 0; isMore(run, startNs, selected.size()); run++) {
            final Scenario next = selected.get(run % selected.size());
            final Path runDirectory = directory.resolve(next.word() + "-" + (seed + run));
            System.out.println(next.word() + ", seed " + (seed + run) + ": " + next.what());
            final ScenarioRunner current = new ScenarioRunner(runDirectory, seed + run, System.out::println);
            final ChaosOutcome outcome = new ChaosRun(next, attack, image, current).run();
            if (isStopping.get()) { // its containers went before it, so it saw nothing
                break;
            }
            totals.add(outcome);
            if (table != null) {
                table.put(totals.row(seed));
            }
            System.out.println(outcome.line());
            current.finish(report != null);
        }
        System.out.println(totals.summary());
        if (json) {
            System.out.println(totals.json());
        }
        return totals.isGood() ? 0 : 1;
    }

    private boolean isMore(int run, long startNs, int scenarios) {
        if (duration == null) {
            return run < scenarios;
        }
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) < duration.toMillis();
    }
}
