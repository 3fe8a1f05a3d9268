package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.ClusterRun.Load;
import io.lockstep.benchmarks.cluster.ClusterRun.Outcome;
import io.lockstep.benchmarks.cluster.ClusterRun.Service;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.chaostests.chaos.PowerLoss;
import io.lockstep.chaostests.chaos.containers.Images;
import io.lockstep.chaostests.chaos.containers.LoopDisk;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench durability}: what a power cut takes with each setting, and what it costs to lose nothing. */
@Command(
        name = "durability",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Data loss after a power failure of one, two or all members, and the latency cost of each"
                    + " durability setting.",
            "The cuts need a Docker engine, root, e2fsprogs and xfsprogs, as ./lockstep chaos does."
        },
        footer = {
            "",
            "Exit codes: 0 measured, forced lost nothing, and the cluster recovered after each cut; 1 a"
                    + " guarantee was violated; 2 it could not run, or too little was acknowledged before a cut."
        })
public final class DurabilityCommand implements Callable<Integer> {
    private static final String REPLICATED = "replicated";
    private static final String FORCED = "forced";
    private static final List<String> SETTINGS = List.of(REPLICATED, FORCED);
    /** {@code replicated} without the background fsync: the baseline for its cost. */
    private static final String UNSYNCED = "unsynced";

    private static final List<String> MEASURED = List.of(REPLICATED, FORCED, UNSYNCED);
    private static final long RATE = 1_000;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of each round-trip run in seconds (default: 10; 2 with --quick).")
    private @Nullable Integer seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Latency runs per setting; 0 skips them (default: 4; 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--cuts",
            paramLabel = "N",
            description = "Power cuts per setting and set of members (default: 1; 0 with --quick).")
    private @Nullable Integer cuts;

    @Option(
            names = "--trades",
            paramLabel = "N",
            defaultValue = "60",
            description = "Seconds of trading before the power cut (default: ${DEFAULT-VALUE}).")
    private int trades;

    @Option(
            names = "--durability",
            paramLabel = "NAME",
            description = "Cut the power with this setting only: replicated or forced (default: both).")
    private @Nullable String durability;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed of the first cut; each further cut uses the next (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--members",
            split = ",",
            paramLabel = "WHICH",
            description = "Which members lose power: LEADER, TWO, ALL (default: each in turn).")
    private List<PowerLoss.Whose> victims = List.of(PowerLoss.Whose.values());

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final int cutsEach = options.orDefault(cuts, 1, 0);
        if (cutsEach > 0 && !LoopDisk.arePossible()) {
            throw new IOException("power cuts need root, a loop device, e2fsprogs and xfsprogs;"
                    + " --cuts 0 measures only the latency");
        }
        if (durability != null && !SETTINGS.contains(durability)) {
            throw new IllegalArgumentException("--durability must be replicated or forced, but is " + durability);
        }
        final Load load = new Load(RATE, options.orDefault(seconds, 10, 2));
        final int runs = options.orDefault(rounds, 4, 1);
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("load", "one-minute average before the run: " + Machine.load());
        figures.say(
                "method",
                String.format(
                        "Cost: as lockstep bench cluster, engine only; medians of %d alternating runs each of"
                                + " replicated, forced, and unsynced (replicated with sync-interval = 0). Loss: cells in"
                                + " containers; each member's file system is shut down without a flush after %d s of trading."
                                + " lost: acknowledged commands that no member's log has afterwards. lostSeconds: age of the"
                                + " oldest one at the cut. lostMillis: the worst of all cuts. isBack: the members formed a"
                                + " cluster again.",
                        runs, trades));
        if (runs > 0) {
            price(figures, load, runs);
        }
        final PowerCutVerdict verdict = new PowerCutVerdict();
        if (cutsEach > 0) {
            losses(figures, cutsEach, verdict);
        }
        figures.print();
        verdict.lines().forEach(System.err::println);
        return verdict.exitCode();
    }

    private void price(Figures figures, Load load, int runs) throws IOException {
        final Map<String, List<Outcome>> outcomes = new TreeMap<>();
        final Path parent = Files.createTempDirectory("lockstep-bench-");
        final int total = MEASURED.size() * runs;
        for (int run = 0; run < total; run++) {
            final List<String> round = (run / MEASURED.size()) % 2 == 0 ? MEASURED : MEASURED.reversed();
            final String setting = round.get(run % MEASURED.size());
            final Outcome outcome = ClusterRun.run(
                    Service.ENGINE,
                    load,
                    List.of(setting.equals(UNSYNCED) ? "sync-interval=0" : "durability=" + setting),
                    parent.resolve("run-" + run));
            System.err.printf("run %d of %d: %s %s%n", run + 1, total, setting, outcome);
            outcomes.computeIfAbsent(setting, _ -> new ArrayList<>()).add(outcome);
        }
        Files.delete(parent); // where a run failed it stays, with the members' logs
        add(figures, "p50Micros", "us", outcomes, outcome -> outcome.micros(50));
        add(figures, "p99Micros", "us", outcomes, outcome -> outcome.micros(99));
        add(figures, "saturationPerSecond", "messages/s", outcomes, Outcome::saturation);
    }

    private static void add(
            Figures figures,
            String name,
            String unit,
            Map<String, List<Outcome>> outcomes,
            ToDoubleFunction<Outcome> figure) {
        final double replicated = median(outcomes.getOrDefault(REPLICATED, List.of()), figure);
        final double forced = median(outcomes.getOrDefault(FORCED, List.of()), figure);
        figures.add("durability.replicated." + name, replicated, unit);
        figures.add("durability.forced." + name, forced, unit);
        figures.add("durability.ratio." + name, forced / replicated, "ratio");
        final double unsynced = median(outcomes.getOrDefault(UNSYNCED, List.of()), figure);
        figures.add("durability.unsynced." + name, unsynced, unit);
        figures.add("durability.syncRatio." + name, replicated / unsynced, "ratio");
    }

    private static double median(List<Outcome> outcomes, ToDoubleFunction<Outcome> figure) {
        return Median.of(outcomes.stream().mapToDouble(figure).toArray());
    }

    private void losses(Figures figures, int cutsEach, PowerCutVerdict verdict) throws IOException {
        final String image = Images.build(Path.of(System.getProperty("lockstep.home", ".")));
        long next = seed;
        for (final String setting : durability == null ? SETTINGS : List.of(durability)) {
            final Map<PowerLoss.Whose, Double> worstSeconds = new EnumMap<>(PowerLoss.Whose.class);
            for (int cut = 1; cut <= cutsEach; cut++) {
                for (final PowerLoss.Whose whose : victims) {
                    final Path directory = Files.createTempDirectory("lockstep-bench-");
                    System.err.println(setting + ", power loss of " + whose.word() + ", " + cut + " of " + cutsEach);
                    final PowerLoss.Loss loss = PowerLoss.run(
                            directory, image, next++, setting, whose, Duration.ofSeconds(trades), System.err::println);
                    System.err.printf("lost %d of %d commands%n", loss.lost(), loss.acknowledged());
                    final String which = setting + "." + whose.word() + "." + cut;
                    if (verdict.add(which, setting.equals(FORCED), loss)) {
                        IoUtil.delete(directory.toFile(), true);
                    } else {
                        System.err.println("kept: " + directory);
                    }
                    final String name = "durability." + which + ".";
                    figures.add(name + "acknowledged", loss.acknowledged(), "commands");
                    figures.add(name + "lost", loss.lost(), "commands");
                    figures.add(name + "lostSeconds", loss.lostSeconds(), "s");
                    figures.add(name + "isBack", loss.isBack() ? 1 : 0, "cells");
                    figures.add(name + "recoveryViolations", loss.violations().size(), "violations");
                    worstSeconds.merge(whose, loss.lostSeconds(), Math::max);
                }
            }
            worstSeconds.forEach((whose, lost) ->
                    figures.add("durability." + setting + "." + whose.word() + ".lostMillis", lost * 1_000, "ms"));
        }
    }
}
