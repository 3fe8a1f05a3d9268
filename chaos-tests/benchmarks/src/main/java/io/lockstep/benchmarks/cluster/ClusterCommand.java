package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.ClusterRun.Load;
import io.lockstep.benchmarks.cluster.ClusterRun.Outcome;
import io.lockstep.benchmarks.cluster.ClusterRun.Service;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.CellSettings;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench cluster}: our members against members that only echo. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Round trip and saturation of three members, against a bare echo with the same settings.")
public final class ClusterCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Mixin
    private CellSettings cell = new CellSettings();

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Messages a second for round trips (default: ${DEFAULT-VALUE}).")
    private long rate;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of each round-trip run in seconds (default: 10; 2 with --quick).")
    private @Nullable Integer seconds;

    @Option(names = "--rounds", paramLabel = "N", description = "Runs of each service (default: 4; 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory of the members (default: a temporary directory).")
    private @Nullable Path dataDir;

    @Option(
            names = "--scrub",
            description =
                    "Compare the engine's round trip while all members scrub their logs with that without scrubbing.")
    private boolean comparesScrubbing;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private final Map<Service, List<Outcome>> outcomes = new EnumMap<>(Service.class);

    @Override
    public Integer call() throws Exception {
        final Load load = new Load(rate, options.orDefault(seconds, 10, 2));
        final int runs = options.orDefault(rounds, 4, 1);
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        if (comparesScrubbing) {
            compareScrubbing(load, runs, figures);
            return 0;
        }
        figures.say(
                "settings",
                "Three members with " + cell.describe()
                        + ", each in its own process; 69-byte messages; client, driver and members on this machine.");
        figures.say(
                "method",
                String.format(
                        "%d runs of %d s for each service, in the order A B B A, each on a new cluster after a"
                                + " warm-up; medians. Echo: the cluster returns the message. Engine: a running market maker"
                                + " processes a quote, and the cluster acknowledges it. Round trip: open loop at %,d/s, measured"
                                + " from the scheduled send time. Saturation: 256 messages in flight. Both services have three"
                                + " more sessions, which are almost idle.",
                        runs, load.seconds(), rate));
        measure(load, runs);
        report(figures);
        return 0;
    }

    /** The warm-up writes the log, which the members then reread without a pause. */
    private void compareScrubbing(Load load, int runs, Figures figures) throws IOException {
        final List<String> settings = List.of("repair.scrub-rate=0", "repair.scrub-interval=1ms");
        final double[][] p99 = new double[settings.size()][runs];
        final Path parent = dataDir == null ? Files.createTempDirectory("lockstep-bench-") : dataDir;
        for (int run = 0; run < 2 * runs; run++) {
            final int side = ((run + 1) / 2) % 2;
            final Outcome outcome = ClusterRun.run(
                    Service.ENGINE,
                    load,
                    List.of("durability=forced", settings.get(side)),
                    parent.resolve("run-" + run));
            figures.say(side == 0 ? "without" : "scrubbing", outcome.toString());
            p99[side][run / 2] = outcome.micros(99);
        }
        if (dataDir == null) {
            Files.delete(parent);
        }
        figures.add("cluster.scrub.p99.withoutMicros", Median.of(p99[0]), "us");
        figures.add("cluster.scrub.p99.scrubbingMicros", Median.of(p99[1]), "us");
        figures.add("cluster.scrub.p99.ratio", Median.of(p99[1]) / Median.of(p99[0]), "ratio");
        figures.print();
    }

    private void measure(Load load, int runs) throws IOException {
        for (Service service : Service.values()) {
            outcomes.put(service, new ArrayList<>());
        }
        final Path parent = dataDir == null ? Files.createTempDirectory("lockstep-bench-") : dataDir;
        for (int run = 0; run < 2 * runs; run++) {
            final Service service = Service.values()[((run + 1) / 2) % 2];
            final Outcome outcome = ClusterRun.run(service, load, cell.members(), parent.resolve("run-" + run));
            System.err.printf("run %d of %d: %s %s%n", run + 1, 2 * runs, service, outcome);
            outcomes.computeIfAbsent(service, key -> new ArrayList<>()).add(outcome);
        }
        if (dataDir == null) {
            Files.delete(parent); // where a run failed it stays, with the members' logs
        }
    }

    private void report(Figures figures) {
        outcomes.forEach((service, runs) ->
                runs.forEach(outcome -> figures.say(service.name().toLowerCase(Locale.ROOT), outcome.toString())));
        for (double percentile : new double[] {50, 90, 99, 99.9}) {
            final String name = "cluster.roundTrip.p"
                    + Double.toString(percentile).replace(".0", "").replace(".", "");
            final double echo = median(Service.ECHO, outcome -> outcome.micros(percentile));
            final double engine = median(Service.ENGINE, outcome -> outcome.micros(percentile));
            figures.add(name + ".echoMicros", echo, "us");
            figures.add(name + ".engineMicros", engine, "us");
            figures.add(name + ".ratio", engine / echo, "ratio");
        }
        final double echo = median(Service.ECHO, Outcome::saturation);
        final double engine = median(Service.ENGINE, Outcome::saturation);
        figures.add("cluster.saturation.echoPerSecond", echo, "messages/s");
        figures.add("cluster.saturation.enginePerSecond", engine, "messages/s");
        figures.add("cluster.saturation.ratio", engine / echo, "ratio");
        figures.print();
    }

    private double median(Service service, ToDoubleFunction<Outcome> figure) {
        return Median.of(of(service).stream().mapToDouble(figure).toArray());
    }

    private List<Outcome> of(Service service) {
        return outcomes.getOrDefault(service, List.of());
    }
}
