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
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PerInstrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.indicators.Ema;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures a portfolio strategy on one-minute candles of 50 instruments, and on as many candles of one instrument. */
final class PortfolioBench {
    static final int INSTRUMENTS = 50;
    private static final int MAX_SINGLE_CANDLES = 2_000_000;
    private static final double MINUTES_PER_YEAR = 525_600;
    private static final long CAPITAL_UNITS = 100_000_000_000_000L;
    private static final StrategyFactory CROSSOVER = (_, context) -> new HostedStrategy(context, Crossover::new);

    /** Crosses two averages on each instrument, with a stop-loss and a trailing stop on every position. */
    private static final class Crossover implements PortfolioStrategy {
        private final PerInstrument<Ema> fast;
        private final PerInstrument<Ema> slow;

        Crossover(Portfolio portfolio) {
            final Timeframe minute = portfolio.timeframe("1m", 200);
            fast = portfolio.each(coin -> new Ema(coin.bars(minute), 50));
            slow = portfolio.each(coin -> new Ema(coin.bars(minute), 200));
        }

        @Override
        public void onBar(Bars bars) {
            final Instrument coin = bars.instrument();
            if (!coin.above("fast average", fast.of(coin).get(), slow.of(coin).get())) {
                coin.close();
            } else if (coin.isFlat()) {
                coin.targetWeight(1.0 / INSTRUMENTS);
                coin.stopLoss(bars.close() * 0.98);
                coin.trailingStop(0.03);
            }
        }
    }

    private PortfolioBench() {}

    /** @param minutes of each of the 50 instruments. The single instrument has as many candles as they have together, up to two million */
    static void run(Figures figures, Path folder, int minutes, int rounds) throws IOException {
        final int singleMinutes = Math.min(MAX_SINGLE_CANDLES, INSTRUMENTS * minutes);
        final List<String> one = files(folder, 1, singleMinutes);
        backtest(one, CROSSOVER); // warms up the JIT compiler
        final double single = singleMinutes / seconds(one, CROSSOVER, rounds);
        final List<String> all = files(folder, INSTRUMENTS, minutes);
        if (minutes < MINUTES_PER_YEAR) {
            backtest(all, CROSSOVER);
        }
        final double portfolio = INSTRUMENTS * minutes / seconds(all, CROSSOVER, rounds);
        figures.add("backtest.portfolio.singleInstrument", single, "events/s");
        figures.add("backtest.portfolio", portfolio, "events/s");
        figures.add("backtest.portfolio.singleInstrumentRatio", portfolio / single, "ratio");
        figures.add("backtest.portfolio.yearAtThisRate", INSTRUMENTS * MINUTES_PER_YEAR / portfolio, "s");
    }

    static List<String> files(Path folder, int instruments, int rows) throws IOException {
        final Path own = Files.createTempDirectory(folder, "portfolio");
        final List<String> files = new ArrayList<>();
        for (int i = 0; i < instruments; i++) {
            final String symbol = "COIN" + i + "USDT";
            final Path text = SyntheticFiles.candles(own, rows, symbol, i + 1L);
            final Path packed = own.resolve(symbol + PackedFile.SUFFIX);
            try (EventSource source = MarketFiles.open(List.of(text), TextOptions.NONE)) {
                PackedFile.write(source, packed, _ -> {});
            }
            Files.delete(text);
            files.add(packed.toString());
        }
        return files;
    }

    static double seconds(List<String> files, StrategyFactory strategy, int rounds) throws IOException {
        final double[] seconds = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            final long beganNs = System.nanoTime();
            backtest(files, strategy);
            seconds[round] = (System.nanoTime() - beganNs) / 1e9;
        }
        return Median.of(seconds);
    }

    private static void backtest(List<String> files, StrategyFactory strategy) throws IOException {
        final PastMarket market = Sources.open(files, List.of());
        final Plan plan = new Plan(
                PlainCell.portfolio(market.instruments(), "crossover", "crossover", market.pauseNs()),
                Map.of(),
                strategy,
                new Fees(200, 500, 200, 500),
                new Latency.Bounds(0, 0, 0, 0),
                Map.of("USDT", CAPITAL_UNITS));
        final Result result = Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
        if (result.dealing().fills() == 0) {
            throw new IOException("the portfolio strategy had no fills, so there is nothing to measure");
        }
    }
}
