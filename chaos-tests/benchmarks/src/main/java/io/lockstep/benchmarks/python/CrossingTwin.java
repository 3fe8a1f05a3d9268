package io.lockstep.benchmarks.python;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PerInstrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.indicators.Sma;

/** The Java twin of {@code Columns} in entries.py. */
final class CrossingTwin implements PortfolioStrategy {
    private final PerInstrument<Sma> fast;
    private final PerInstrument<Sma> slow;

    CrossingTwin(Portfolio portfolio) {
        final Timeframe hour = portfolio.timeframe("1h", 50);
        fast = portfolio.each(coin -> new Sma(coin.bars(hour), 10));
        slow = portfolio.each(coin -> new Sma(coin.bars(hour), 50));
    }

    @Override
    public void onBar(Bars bars) {
        final Instrument coin = bars.instrument();
        final boolean isAbove = fast.of(coin).get() > slow.of(coin).get();
        if (isAbove && coin.isFlat()) {
            coin.because("enter_long", 1);
            coin.targetWeight(0.1);
        } else if (!isAbove && !coin.isFlat()) {
            coin.because("exit_long", 1);
            coin.close();
        }
    }
}
