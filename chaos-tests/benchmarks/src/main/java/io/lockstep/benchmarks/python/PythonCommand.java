package io.lockstep.benchmarks.python;

import io.lockstep.benchmarks.cluster.PythonLatency;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.CellSettings;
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
            "Backtests a moving-average bot, and compares it with calling the same on_bar in a bare Python loop. Then measures the"
                    + " latency of a live bot and of a model signal, and compares it with the round trip of a bare cluster.",
            "Needs Python 3.10 or newer with NumPy."
        })
public final class PythonCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Mixin
    private CellSettings settings = new CellSettings();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measured rounds of each backtest (default: 5; 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of each live measurement (default: 6; 1 with --quick).")
    private @Nullable Integer seconds;

    @Option(names = "--backtest-only", description = "Leave out the live measurements.")
    private boolean isBacktestOnly;

    @Option(names = "--live-only", description = "Leave out the backtest.")
    private boolean isLiveOnly;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        if (seconds != null && seconds < 1) {
            throw new IllegalArgumentException("--seconds must be positive, but is " + seconds);
        } else if (isBacktestOnly && isLiveOnly) {
            throw new IllegalArgumentException(
                    "--backtest-only and --live-only exclude each other: leave out both to run both parts");
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        final Path folder = Files.createTempDirectory("lockstep-bench-");
        try {
            if (!isLiveOnly) {
                new BotBacktestBench(folder, options.quick()).run(figures, options.orDefault(rounds, 5, 1));
            }
            if (!isBacktestOnly) {
                new PythonLatency(folder, options.orDefault(seconds, 6, 1), settings.members()).run(figures);
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        figures.print();
        return 0;
    }
}
