package io.lockstep.benchmarks.backtest;

import io.lockstep.benchmarks.engine.EngineBaseline;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.workload.SyntheticFiles;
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

/** {@code ./lockstep bench backtest}: a strategy on made-up quotes, trades and candles, beside ta4j. */
@Command(
        name = "backtest",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Backtests the momentum strategy on synthetic quotes, trades and candles, with risk checks, ledger and fees.",
            "Compares it with ta4j on the same candles, with the bare engine on quotes, and with only reading the files."
        })
public final class BacktestCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measured rounds of each backtest (default: 5; 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--portfolio-days",
            paramLabel = "N",
            description =
                    "Run only the portfolio strategy, on 1 to 3650 days of one-minute candles of 50 instruments, in one round.")
    private @Nullable Integer portfolioDays;

    @Option(
            names = "--exchanges",
            description = "Run only the comparison of the same quotes at one exchange and at two.")
    private boolean onlyExchanges;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("method", "One thread on converted files, including the time to read them; medians.");
        final Path folder = Files.createTempDirectory("lockstep-bench-");
        try {
            if (portfolioDays != null) {
                PortfolioBench.run(
                        figures, folder, Math.clamp(portfolioDays, 1, 3_650) * 1_440, options.orDefault(rounds, 1, 1));
                figures.print();
                return 0;
            }
            final int rows = options.quick() ? 20_000 : 2_000_000;
            final BacktestBench bench = new BacktestBench(folder, rows, options.orDefault(rounds, 5, 1));
            if (onlyExchanges) {
                bench.runAcrossExchanges(figures);
                figures.print();
                return 0;
            }
            // Candles come first: code that the JIT compiled for ticks would slow them down, and not ta4j.
            bench.runBesideTa4j(figures, "candles", SyntheticFiles.candles(folder, rows));
            SearchBench.run(figures, folder, 2 * rows, options.orDefault(rounds, 5, 1));
            final double quotes = bench.run(figures, "quotes", SyntheticFiles.quotes(folder, rows));
            final double bare = EngineBaseline.quotesPerSecond(options.quick());
            figures.add("backtest.quotes.bareEngine", bare, "events/s");
            figures.add("backtest.quotes.engineRatio", quotes / bare, "ratio");
            bench.run(figures, "trades", SyntheticFiles.trades(folder, rows));
            PortfolioBench.run(figures, folder, rows / PortfolioBench.INSTRUMENTS, options.orDefault(rounds, 5, 1));
            MeteringBench.run(figures, folder, rows / 2, options.orDefault(rounds, 5, 1));
            bench.runAcrossExchanges(figures);
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        figures.print();
        return 0;
    }
}
