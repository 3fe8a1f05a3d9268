package io.lockstep.benchmarks.data;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.workload.SyntheticFiles;
import io.lockstep.codecs.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench data}: files with market data, as they were saved and converted. */
@Command(
        name = "data",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Read throughput of market data files, in their original and converted formats.")
public final class DataCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Parameters(
            paramLabel = "FILE",
            description = "Files to read together (default: synthetic candles, trades and quotes).")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of each measurement (default: 5; 1 with --quick).")
    private @Nullable Integer rounds;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("method", "One thread that only counts events and book levels; medians.");
        final Path folder = Files.createTempDirectory("lockstep-bench-");
        try {
            final DataBench bench = new DataBench(folder, options.orDefault(rounds, 5, 1));
            if (files.isEmpty()) {
                final int rows = options.quick() ? 20_000 : 2_000_000;
                bench.run(figures, "candles", List.of(SyntheticFiles.candles(folder, rows)));
                bench.run(figures, "trades", List.of(SyntheticFiles.trades(folder, rows)));
                bench.run(figures, "quotes", List.of(SyntheticFiles.quotes(folder, rows)));
            } else {
                bench.run(figures, "files", files);
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        figures.print();
        return 0;
    }
}
