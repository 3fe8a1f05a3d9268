package io.lockstep.benchmarks.cluster;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.CellSettings;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.benchmarks.workload.AcceptingVenue;
import io.lockstep.clusternode.NodeMain;
import io.lockstep.codecs.Release;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench snapshot}: the pause of a snapshot, as a client sees it. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Duration of the pause while a cluster with many open orders takes a snapshot.")
public final class SnapshotCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Mixin
    private CellSettings settings = new CellSettings();

    @Option(names = "--orders", paramLabel = "N", description = "Open orders (default: 100000; 1000 with --quick).")
    private @Nullable Integer orders;

    @Option(
            names = "--members",
            paramLabel = "N",
            description = "1 or 3, all on this machine (default: 3; 1 with --quick).")
    private @Nullable Integer members;

    @Option(names = "--rounds", paramLabel = "N", description = "Snapshots (default: 9; 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--missed",
            paramLabel = "N",
            description = "Also measure how long a follower takes to rejoin after it missed N snapshots; needs three"
                    + " members (default: 0, not measured).")
    private int missed;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final int open = options.orDefault(orders, 100_000, 1_000);
        final int size = options.orDefault(members, 3, 1);
        final int snapshots = options.orDefault(rounds, 9, 1);
        if (open < 0 || snapshots < 1 || (size != 1 && size != 3)) {
            throw new ParameterException(
                    spec.commandLine(), "--orders must be at least 0, --rounds at least 1, and --members 1 or 3");
        }
        if (missed < 0 || (missed > 0 && size != 3)) {
            throw new ParameterException(
                    spec.commandLine(), "--missed must be 0, or positive with --members 3, but is " + missed);
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say(
                "settings",
                String.format(
                        "members: %d, with %s; %,d open orders on %,d instruments",
                        size, settings.describe(), open, SnapshotPause.INSTRUMENTS));
        figures.say(
                "method",
                String.format(
                        "A feed sends a quote whenever its previous one is acknowledged. The figures are its longest"
                                + " wait during a snapshot, and in the second before it; medians of %d snapshots.",
                        snapshots));
        final Path directory = Files.createTempDirectory("lockstep-bench-");
        final AcceptingVenue venue = new AcceptingVenue();
        try (BenchCluster cluster = new BenchCluster(directory, size, NodeMain.class.getName(), settings.members());
                RuntimeDirectory runtime = new RuntimeDirectory("bench");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                ClusterLog log = new ClusterLog(cluster, driver.aeronDirectoryName(), venue)) {
            final SnapshotPause pause = new SnapshotPause(cluster, log, venue);
            System.err.println("placing " + open + " orders …");
            pause.fill(open);
            measure(pause, snapshots, figures);
            if (missed > 0) {
                System.err.println("taking " + missed + " snapshots while a follower is stopped …");
                figures.add("snapshot.rejoinSeconds", pause.rejoinSeconds(missed), "s");
            }
        }
        IoUtil.delete(directory.toFile(), true); // where something failed it stays, with the members' logs
        figures.print();
        return 0;
    }

    private static void measure(SnapshotPause pause, int snapshots, Figures figures) throws IOException {
        final double[] without = new double[snapshots];
        final double[] with = new double[snapshots];
        for (int round = 0; round < snapshots; round++) {
            without[round] = pause.longestWaitMillis();
            with[round] = pause.pauseMillis();
            System.err.printf("snapshot %d of %d: %.0f ms%n", round + 1, snapshots, with[round]);
        }
        figures.add("snapshot.firstPauseMillis", with[0], "ms");
        figures.add("snapshot.pauseMillis", Median.of(with), "ms");
        figures.add("snapshot.longestWaitWithoutMillis", Median.of(without), "ms");
    }
}
