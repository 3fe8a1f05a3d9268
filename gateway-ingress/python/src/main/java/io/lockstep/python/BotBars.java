package io.lockstep.python;

import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.BarSeries;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import java.util.Arrays;

/** Writes the records HISTORY and BAR, which keep a bot's bars equal to the engine's. */
final class BotBars {
    private static final long NOT_SENT = Long.MIN_VALUE;

    private final PortfolioLeg[] legs;
    private final BarPeriod[] periods;
    private final long[] sentCloseNs;
    private final long[] sentRevision;
    private long deliveredCloseNs = NOT_SENT;

    BotBars(StrategyPortfolio portfolio) {
        legs = portfolio.legs();
        periods = portfolio.periods();
        sentCloseNs = new long[periods.length];
        sentRevision = new long[periods.length];
        Arrays.fill(sentCloseNs, NOT_SENT);
    }

    /** Brings the history up to date, without callbacks. */
    void writeHistory(RecordWriter out) {
        for (int period = 0; period < periods.length; period++) {
            write(out, period, false);
        }
    }

    /** Also marks the bars that closed last for callbacks, unless they have had them or are outdated. Returns whether it did. */
    boolean writeClosed(RecordWriter out, long nowNs) {
        long closeNs = NOT_SENT;
        for (final BarPeriod period : periods) {
            closeNs = Math.max(closeNs, period.openNs());
        }
        boolean hasDelivered = false;
        for (int i = 0; i < periods.length; i++) {
            final boolean delivers = closeNs > deliveredCloseNs
                    && periods[i].openNs() == closeNs
                    && nowNs - closeNs < periods[i].lengthNs();
            write(out, i, delivers);
            hasDelivered |= delivers;
        }
        deliveredCloseNs = closeNs;
        return hasDelivered;
    }

    private void write(RecordWriter out, int index, boolean delivers) {
        final BarPeriod period = periods[index];
        final boolean isRevised = period.revision() != sentRevision[index];
        if (!isRevised && !delivers && period.openNs() == sentCloseNs[index]) {
            return;
        }
        final boolean isNextBar = !isRevised && period.openNs() - period.lengthNs() == sentCloseNs[index];
        for (final PortfolioLeg leg : legs) {
            final BarSeries series = period.series(leg);
            if (!isNextBar) {
                out.put(Protocol.HISTORY).put(index).put(leg.index()).put(Math.max(0, series.size() - 1));
                for (int ago = series.size() - 1; ago > 0; ago--) {
                    putBar(out, period, series, ago);
                }
            }
            if (series.size() > 0) {
                out.put(Protocol.BAR).put(index).put(leg.index()).put(delivers && leg.isWarm());
                putBar(out, period, series, 0);
            }
        }
        sentCloseNs[index] = period.openNs();
        sentRevision[index] = period.revision();
    }

    private static void putBar(RecordWriter out, BarPeriod period, BarSeries series, int ago) {
        out.put(period.openNs() - ago * period.lengthNs());
        for (int field = 0; field < BarSeries.FIELDS; field++) {
            out.put(series.value(ago, field));
        }
    }
}
