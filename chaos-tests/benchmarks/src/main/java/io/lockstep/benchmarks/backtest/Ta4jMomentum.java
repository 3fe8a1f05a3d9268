package io.lockstep.benchmarks.backtest;

import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.ta4j.core.BarSeries;
import org.ta4j.core.BaseBarSeriesBuilder;
import org.ta4j.core.BaseStrategy;
import org.ta4j.core.Indicator;
import org.ta4j.core.Trade;
import org.ta4j.core.TradingRecord;
import org.ta4j.core.analysis.cost.LinearTransactionCostModel;
import org.ta4j.core.analysis.cost.ZeroCostModel;
import org.ta4j.core.backtest.BarSeriesManager;
import org.ta4j.core.indicators.averages.EMAIndicator;
import org.ta4j.core.indicators.helpers.ClosePriceIndicator;
import org.ta4j.core.indicators.numeric.BinaryOperation;
import org.ta4j.core.num.DoubleNumFactory;
import org.ta4j.core.num.Num;
import org.ta4j.core.rules.OverIndicatorRule;
import org.ta4j.core.rules.UnderIndicatorRule;

/** The momentum strategy's rule, long only, as ta4j has it, with its faster numbers. */
final class Ta4jMomentum {
    private static final double UNIT = 1e8;
    private static final double THRESHOLD = 1.000005;
    private static final double FEE = 0.0005;

    /** They smooth with 2/(n+1): 1/16 and 1/128. */
    private static final int FAST = 31;

    private static final int SLOW = 255;

    private Ta4jMomentum() {}

    static void run(Path file) throws IOException {
        final BarSeries series = read(file);
        final ClosePriceIndicator close = new ClosePriceIndicator(series);
        final Indicator<Num> signal =
                BinaryOperation.quotient(new EMAIndicator(close, FAST), new EMAIndicator(close, SLOW));
        final TradingRecord record = new BarSeriesManager(
                        series, new LinearTransactionCostModel(FEE), new ZeroCostModel())
                .run(
                        new BaseStrategy(new OverIndicatorRule(signal, THRESHOLD), new UnderIndicatorRule(signal, 1)),
                        Trade.TradeType.BUY);
        if (record.getPositionCount() == 0) {
            throw new IOException("ta4j made no trades, so there is nothing to compare");
        }
    }

    private static BarSeries read(Path file) throws IOException {
        final BarSeries series = new BaseBarSeriesBuilder()
                .withNumFactory(DoubleNumFactory.getInstance())
                .build();
        try (EventSource source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            while (source.next()) {
                final MarketEvent candle = source.event();
                series.barBuilder()
                        .timePeriod(Duration.ofNanos(candle.closeTimeNs() - candle.openTimeNs()))
                        .endTime(Instant.EPOCH.plusNanos(candle.closeTimeNs()))
                        .openPrice(candle.open() / UNIT)
                        .highPrice(candle.high() / UNIT)
                        .lowPrice(candle.low() / UNIT)
                        .closePrice(candle.close() / UNIT)
                        .volume(candle.volume() / UNIT)
                        .add();
            }
        }
        return series;
    }
}
