package io.lockstep.python;

import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.BarSeries;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import java.util.Arrays;

/** Collects all bars of a backtest, from which a bot calculates its signal columns at once. */
public final class BacktestBars {
    private final StrategyPortfolio portfolio;
    private final PackedBars[][] bars;

    public BacktestBars(StrategyPortfolio portfolio) {
        this.portfolio = portfolio;
        bars = new PackedBars[portfolio.periods().length][portfolio.legs().length];
        for (int period = 0; period < bars.length; period++) {
            final long lengthNs = portfolio.periods()[period].lengthNs();
            Arrays.setAll(bars[period], _ -> new PackedBars(lengthNs));
        }
    }

    /** Adds the bars that have closed since the last call. */
    public void collect() {
        for (int i = 0; i < bars.length; i++) {
            final BarPeriod period = portfolio.periods()[i];
            for (final PortfolioLeg leg : portfolio.legs()) {
                final BarSeries series = period.series(leg);
                final PackedBars collected = bars[i][leg.index()];
                final long closed = (period.openNs() - collected.closeNs()) / period.lengthNs();
                for (int ago = (int) Math.min(closed, series.size()) - 1; ago >= 0; ago--) {
                    collected.add(period.openNs() - ago * period.lengthNs(), series, ago);
                }
            }
        }
    }

    /** To be called before the bot's first event. */
    public void sendTo(BotProcess bot) throws BotException {
        for (int period = 0; period < bars.length; period++) {
            for (int leg = 0; leg < bars[period].length; leg++) {
                final RecordWriter request =
                        new RecordWriter().put(Protocol.ALL_BARS).put(period).put(leg);
                bars[period][leg].writeTo(request);
                bot.query(request);
            }
        }
    }
}
