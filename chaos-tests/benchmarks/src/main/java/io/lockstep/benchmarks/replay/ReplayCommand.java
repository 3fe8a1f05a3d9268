package io.lockstep.benchmarks.replay;

import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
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
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench replay}: a recorded log into an engine, against reading it and decoding nothing, and questions to it. */
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Replays a recorded log into an engine, and compares that with only reading it.",
            "Also measures archive why and archive state on that log."
        })
public final class ReplayCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "Inputs a second while recording (default: 0, the cluster's maximum).")
    private long rate;

    @Option(names = "--seconds", paramLabel = "N", description = "How long to record (default: 30; 3 with --quick).")
    private @Nullable Integer seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of each measurement (default: 7; 2 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory of a stopped cell. If it has no log, one is recorded and kept there (default:"
                    + " a temporary log).")
    private @Nullable Path dataDir;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        if (dataDir != null && Files.exists(dataDir)) {
            figures.say("settings", "the log of an earlier run");
            new ReplayBench(archive(dataDir), options.orDefault(rounds, 7, 2)).run(figures, null);
            new QueryBench(dataDir, options.orDefault(null, 3, 1)).run(figures);
            figures.print();
            return 0;
        }
        final Path recorded = dataDir == null ? Files.createTempDirectory("lockstep-bench-") : dataDir;
        record(figures, recorded);
        new QueryBench(recorded, options.orDefault(null, 3, 1)).run(figures);
        try (ArchiveReplay archiveReplay = new ArchiveReplay(archive(recorded))) {
            new ReplayBench(archive(recorded), options.orDefault(rounds, 7, 2)).run(figures, archiveReplay);
        }
        if (dataDir == null) {
            IoUtil.delete(recorded.toFile(), true); // where something failed it stays, with the member's log
        }
        figures.print();
        return 0;
    }

    private void record(Figures figures, Path directory) throws IOException {
        final int length = options.orDefault(seconds, 30, 3);
        System.err.println("recording for " + length + " s …");
        final long inputs = new LogRecorder().record(directory, rate, length);
        figures.say(
                "settings",
                String.format(
                        "The log of one member: %,d inputs in %d s; 70%% quotes, 20%% trades and 10%% updates of 20"
                                + " levels, on 4 instruments with a market maker each.",
                        inputs, length));
    }

    private static Path archive(Path data) throws IOException {
        return MemberDirectories.find(data).values().iterator().next().resolve("archive");
    }
}
