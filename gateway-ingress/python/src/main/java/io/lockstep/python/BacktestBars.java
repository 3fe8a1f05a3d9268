package io.lockstep.python;

import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.BarSeries;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;

/** Collects all bars of a backtest, from which a bot calculates its signal columns at once. */
public final class BacktestBars {
    private final StrategyPortfolio portfolio;
    private final RecordWriter[][] requests;
    private final long[] collectedNs;

    public BacktestBars(StrategyPortfolio portfolio) {
        this.portfolio = portfolio;
        requests = new RecordWriter[portfolio.periods().length][portfolio.legs().length];
        collectedNs = new long[requests.length];
        for (int period = 0; period < requests.length; period++) {
            for (int leg = 0; leg < requests[period].length; leg++) {
                requests[period][leg] =
                        new RecordWriter().put(Protocol.ALL_BARS).put(period).put(leg);
            }
        }
    }

    /** Adds the bars that have closed since the last call. */
    public void collect() {
        for (int i = 0; i < requests.length; i++) {
            final BarPeriod period = portfolio.periods()[i];
            final long closed = (period.openNs() - collectedNs[i]) / period.lengthNs();
            collectedNs[i] = period.openNs();
            for (final PortfolioLeg leg : portfolio.legs()) {
                final BarSeries series = period.series(leg);
                for (int ago = (int) Math.min(closed, series.size()) - 1; ago >= 0; ago--) {
                    BotBars.putBar(requests[i][leg.index()], period, series, ago);
                }
            }
        }
    }

    /** To be called before the bot's first event. */
    public void sendTo(BotProcess bot) throws BotException {
        for (final RecordWriter[] ofPeriod : requests) {
            for (final RecordWriter request : ofPeriod) {
                bot.query(request);
            }
        }
    }
}
