package io.lockstep.benchmarks.backtest;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.benchmarks.workload.SyntheticFiles;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.text.TextOptions;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures a backtest of a file, and for comparison the time of only reading it. */
final class BacktestBench {
    private static final String STRATEGY = "momentum";
    private static final int WARM_UP_ROUNDS = 2;
    private static final double NS_PER_SECOND = 1e9;

    /** A million USDT: fees would use up a smaller account, and the strategy is to trade to the end of the file. */
    private static final long CAPITAL_UNITS = 100_000_000_000_000L;

    private static final Map<String, String> PARAMETERS =
            Map.of("thresholdPpm", "5ppm", "quantityLots", "0.005", "maxPositionLots", "0.05");

    private final Path folder;
    private final int rows;
    private final int rounds;

    /** @param rows that each file has */
    BacktestBench(Path folder, int rows, int rounds) {
        this.folder = folder;
        this.rows = rows;
        this.rounds = rounds;
    }

    /** Something that goes through all events of a file. */
    private interface Work {
        void run() throws IOException;
    }

    /** @return events per second */
    double run(Figures figures, String name, Path file) throws IOException {
        final Path packed = pack(name, file);
        final double perSecond = measure(figures, "backtest." + name, () -> backtest(packed));
        measure(figures, "backtest." + name + ".onlyRead", () -> read(packed));
        return perSecond;
    }

    void runBesideTa4j(Figures figures, String name, Path file) throws IOException {
        final Path packed = pack(name, file);
        final double[][] perSecond = alternate(() -> backtest(packed), () -> Ta4jMomentum.run(packed));
        final double[] ratios = new double[rounds];
        Arrays.setAll(ratios, round -> perSecond[0][round] / perSecond[1][round]);
        figures.add("backtest." + name, Median.of(perSecond[0]), "events/s");
        figures.add("backtest." + name + ".ta4j", Median.of(perSecond[1]), "events/s");
        figures.add("backtest." + name + ".timesAsFastAsTa4j", Median.of(ratios), "ratio");
        measure(figures, "backtest." + name + ".onlyRead", () -> read(packed));
    }

    /** The same two files at one exchange, and at two. Their symbols are listed nowhere, so the trading rules are equal too. */
    void runAcrossExchanges(Figures figures) throws IOException {
        final String first = quotes("binance", "AAAUSDT", 1);
        final List<String> one = List.of(first, quotes("binance", "BBBUSDT", 2));
        final List<String> two = List.of(first, quotes("bybit", "BBBUSDT", 2));
        final Set<Long> fills = new HashSet<>();
        final double[][] perSecond = alternate(
                () -> fills.add(backtest(one, List.of())),
                () -> fills.add(backtest(two, List.of("binance:AAAUSDT", "bybit:BBBUSDT"))));
        if (fills.size() > 1) {
            throw new IOException("one exchange and two gave different numbers of fills: " + fills);
        }
        final double[] ratios = new double[rounds];
        Arrays.setAll(ratios, round -> perSecond[1][round] / perSecond[0][round]);
        figures.add("backtest.exchanges.one", Median.of(perSecond[0]), "events/s");
        figures.add("backtest.exchanges.two", Median.of(perSecond[1]), "events/s");
        figures.add("backtest.exchanges.ratio", Median.of(ratios), "ratio");
    }

    private String quotes(String exchange, String symbol, long seed) throws IOException {
        final Path own = Files.createDirectories(folder.resolve(exchange));
        return pack(exchange + "-" + symbol, SyntheticFiles.quotes(own, rows / 2, symbol, seed))
                .toString();
    }

    private Path pack(String name, Path file) throws IOException {
        final Path packed = folder.resolve(name + PackedFile.SUFFIX);
        try (EventSource source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            PackedFile.write(source, packed, _ -> {});
        }
        return packed;
    }

    private double measure(Figures figures, String name, Work work) throws IOException {
        final double perSecond = Median.of(alternate(work)[0]);
        figures.add(name, perSecond, "events/s");
        return perSecond;
    }

    /**
     * Runs the jobs in turns, so that a change in the machine's speed affects all of them.
     *
     * @return events per second, by job and round
     */
    private double[][] alternate(Work... jobs) throws IOException {
        final double[][] perSecond = new double[jobs.length][rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (int job = 0; job < jobs.length; job++) {
                final long beganNs = System.nanoTime();
                jobs[job].run();
                if (round >= 0) {
                    perSecond[job][round] = rows / ((System.nanoTime() - beganNs) / NS_PER_SECOND);
                }
            }
        }
        return perSecond;
    }

    private static void read(Path file) throws IOException {
        long sum = 0;
        try (EventSource source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            while (source.next()) {
                sum += source.event().value(0);
            }
        }
        if (sum == 0) {
            throw new IOException("no market data was found in " + file);
        }
    }

    private static void backtest(Path file) throws IOException {
        backtest(List.of(file.toString()), List.of());
    }

    /** Returns the number of fills. */
    private static long backtest(List<String> files, List<String> symbols) throws IOException {
        final PastMarket market = Sources.open(files, symbols);
        final Plan plan = new Plan(
                PlainCell.of(market.instruments(), STRATEGY, STRATEGY, false, market.pauseNs()),
                PARAMETERS,
                Strategies::create,
                new Fees(0, 0, 200, 500),
                new Latency.Bounds(0, 0, 0, 0),
                Map.of("USDT", CAPITAL_UNITS));
        final Result result = Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
        if (result.dealing().fills() == 0) {
            throw new IOException("the strategy had no fills, so there is nothing to measure");
        }
        return result.dealing().fills();
    }
}
