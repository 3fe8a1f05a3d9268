package io.lockstep.benchmarks.backtest;

import io.lockstep.archivetools.grid.Grid;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.backtest.search.Search;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.benchmarks.workload.SyntheticFiles;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Compares a parameter search on two threads with the same search on one. Both read a CSV file of candles once. */
final class SearchBench {
    private static final String STRATEGY = "momentum";
    private static final long CAPITAL_UNITS = 100_000_000_000_000L;
    private static final double IDLE_COMPILER_SHARE = 0.1;
    private static final Grid GRID = Grid.of(Map.of("thresholdPpm", "5ppm..20ppm..1ppm"));

    private SearchBench() {}

    /** @param events in all backtests of one search together */
    static void run(Figures figures, Path folder, int events, int rounds) throws IOException {
        final int rows = events / GRID.size();
        final Path file = SyntheticFiles.candles(Files.createDirectory(folder.resolve("search")), rows);
        final PastMarket market = Sources.open(List.of(file.toString()), List.of());
        final double[] one = new double[rounds];
        final double[] two = new double[rounds];
        final double[] ratios = new double[rounds];
        warmUp(market, 2 * rounds);
        for (int round = 0; round < rounds; round++) {
            one[round] = (double) rows * GRID.size() / seconds(market, 1);
            two[round] = (double) rows * GRID.size() / seconds(market, 2);
            ratios[round] = two[round] / one[round];
        }
        figures.add("backtest.search.oneCore", Median.of(one), "events/s");
        figures.add("backtest.search.twoCores", Median.of(two), "events/s");
        figures.add("backtest.search.twoCoreRatio", Median.of(ratios), "ratio");
    }

    /**
     * Searches until the JIT compiler has finished. Until then the compiler has a core of its own beside one worker, but takes it
     * from the second worker, and the ratio would measure the compiler.
     */
    private static void warmUp(PastMarket market, int maxRounds) throws IOException {
        final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        for (int round = 0; round < maxRounds; round++) {
            final long compiledMillis = compiler.getTotalCompilationTime();
            final double seconds = seconds(market, 1);
            if ((compiler.getTotalCompilationTime() - compiledMillis) / 1e3 < IDLE_COMPILER_SHARE * seconds) {
                return;
            }
        }
    }

    private static Plan plan(PastMarket market) {
        return new Plan(
                PlainCell.of(market.instruments(), STRATEGY, STRATEGY, false, market.pauseNs()),
                Map.of("quantityLots", "0.005", "maxPositionLots", "0.05"),
                Strategies::create,
                new Fees(0, 0, 200, 500),
                new Latency.Bounds(0, 0, 0, 0),
                Map.of("USDT", CAPITAL_UNITS));
    }

    private static double seconds(PastMarket market, int threads) throws IOException {
        final long beganNs = System.nanoTime();
        final Search search =
                Search.run(market, plan(market), Search.Options.of(GRID), Backtest.Span.ALL, threads, (_, _) -> {});
        if (search.trials().stream().allMatch(trial -> trial.fills() == 0)) {
            throw new IOException("no combination of the search had a fill");
        }
        return (System.nanoTime() - beganNs) / 1e9;
    }
}
