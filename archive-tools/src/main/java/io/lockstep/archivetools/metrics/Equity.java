package io.lockstep.archivetools.metrics;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The equity curve: capital plus PnL, with open positions valued at the mid price. Amounts are exact, in 10^-8 of the reporting
 * asset. Percentages are time-weighted, so a transfer is neither a gain nor a loss.
 */
public final class Equity {
    private static final int MIN_RETURNS = 30;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final double YEAR_NS = 365.0 * DAY_NS;

    /**
     * A decline from a peak of the equity to a later trough.
     *
     * @param part the decline as a fraction of the peak
     */
    public record Drawdown(long units, double part, long peakNs, long troughNs) {
        private static final Drawdown NONE = new Drawdown(0, 0, 0, 0);
    }

    private final Series line = new Series();
    private final Series drawdowns = new Series();

    /** Longest period first. */
    private final List<Returns> returns = List.of(
            new Returns(DAY_NS), new Returns(TimeUnit.HOURS.toNanos(1)), new Returns(TimeUnit.MINUTES.toNanos(1)));

    private long capitalUnits;
    private long profitUnits;
    private long startNs;
    private long endNs;
    private long peakUnits;
    private long peakNs;
    private Drawdown largest = Drawdown.NONE;
    private Drawdown deepest = Drawdown.NONE;
    private boolean isLost;

    /** The PnL that the initial capital would have earned at the same returns. Without transfers, it is the PnL. */
    private long weightedUnits;

    private long weightedPeakUnits;
    private long weightedPeakNs;

    // As of the latest transfer.
    private long transferredUnits;
    private long profitAtTransfer;
    private long weightedAtTransfer;
    private double weight = 1;

    public Equity(long capitalUnits) {
        this.capitalUnits = capitalUnits;
    }

    public void begin(long timeNs, long newCapitalUnits) {
        capitalUnits = newCapitalUnits;
        startNs = timeNs;
        endNs = timeNs;
        peakNs = timeNs;
        weightedPeakNs = timeNs;
        returns.forEach(each -> each.begin(timeNs, (double) newCapitalUnits));
    }

    /** @param periodNs the time that decides to which day, hour and minute the sample belongs */
    public void on(long timeNs, long periodNs, long newProfitUnits) {
        endNs = timeNs;
        profitUnits = newProfitUnits;
        if (profitUnits >= peakUnits) {
            peakUnits = profitUnits;
            peakNs = timeNs;
        }
        final long gainUnits = profitUnits - profitAtTransfer;
        weightedUnits = weightedAtTransfer + (weight == 1 ? gainUnits : Math.round(gainUnits * weight));
        if (weightedUnits >= weightedPeakUnits) {
            weightedPeakUnits = weightedUnits;
            weightedPeakNs = timeNs;
        }
        final long units = peakUnits - profitUnits;
        final double part = capitalUnits <= 0
                ? 0
                : (double) (weightedPeakUnits - weightedUnits) / Math.max(1, capitalUnits + weightedPeakUnits);
        if (units > largest.units) {
            largest = new Drawdown(units, part, peakNs, timeNs);
        }
        if (part > deepest.part) {
            deepest = new Drawdown(units, part, weightedPeakNs, timeNs);
        }
        isLost |= capitalUnits + weightedUnits <= 0;
        line.add(timeNs, (double) profitUnits);
        drawdowns.add(timeNs, 0 - part);
        for (int i = 0; !isLost && i < returns.size(); i++) {
            final Returns each = returns.get(i);
            each.on(periodNs, (double) (capitalUnits + weightedUnits));
            if (each.count() >= MIN_RETURNS) {
                break; // shorter periods will not be used
            }
        }
    }

    /** A deposit, or with a negative amount a withdrawal, directly after a sample. */
    public void onTransfer(long units) {
        transferredUnits += units;
        profitAtTransfer = profitUnits;
        weightedAtTransfer = weightedUnits;
        final long equityUnits = capitalUnits + transferredUnits + profitUnits;
        weight = equityUnits > 0 ? (double) (capitalUnits + weightedUnits) / equityUnits : 0;
    }

    /** Ends the period: the last return counts, even if it is incomplete. */
    public void finish() {
        returns.forEach(Returns::finish);
    }

    public long capitalUnits() {
        return capitalUnits;
    }

    public long profitUnits() {
        return profitUnits;
    }

    /** The total return; NaN without capital. */
    public double profitPart() {
        return capitalUnits > 0 ? (double) weightedUnits / capitalUnits : Double.NaN;
    }

    /** PnL over time. */
    public Series line() {
        return line;
    }

    /** Drawdown over time, as a negative fraction of the peak. */
    public Series drawdowns() {
        return drawdowns;
    }

    /** The maximum drawdown in money. */
    public Drawdown largestDrawdown() {
        return largest;
    }

    /** The maximum drawdown in percent, which can be another decline than {@link #largestDrawdown}. */
    public Drawdown deepestDrawdown() {
        return deepest;
    }

    /** Compound annual growth rate, for a year of 365 days; NaN for a period that is shorter than a day. */
    public double cagr() {
        return endNs - startNs < DAY_NS
                ? Double.NaN
                : Math.pow(Math.max(0, 1 + profitPart()), YEAR_NS / (endNs - startNs)) - 1;
    }

    /** CAGR divided by the maximum drawdown in percent. */
    public double calmar() {
        return cagr() / deepest.part;
    }

    /** Whether the equity ever reached zero, which makes statistics of returns meaningless. */
    public boolean isLost() {
        return isLost;
    }

    /** Daily returns, or hourly or minutely returns if there are too few of the longer period. */
    public Returns returns() {
        return returns.stream()
                .filter(each -> each.count() >= MIN_RETURNS)
                .findFirst()
                .orElse(returns.getLast());
    }

    /** Whether there are enough returns for the Sharpe and Sortino ratios. */
    public boolean isLongEnough() {
        return !isLost && returns().count() >= MIN_RETURNS;
    }
}
