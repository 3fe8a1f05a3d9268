package io.lockstep.benchmarks.python;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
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

/** {@code ./lockstep bench python}. */
@Command(
        name = "python",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Backtests a moving-average bot, and compares it with calling the same on_bar in a bare Python loop.",
            "Needs Python 3.10 or newer with NumPy."
        })
public final class PythonCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measured rounds of each backtest (default: 5; 1 with --quick).")
    private @Nullable Integer rounds;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        final Path folder = Files.createTempDirectory("lockstep-bench-");
        try {
            new BotBacktestBench(folder, options.quick()).run(figures, options.orDefault(rounds, 5, 1));
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        figures.print();
        return 0;
    }
}
