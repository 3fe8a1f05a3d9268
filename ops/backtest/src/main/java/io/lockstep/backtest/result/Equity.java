package io.lockstep.backtest.result;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The equity curve: capital plus PnL, with open positions valued at the mid price. Amounts are exact, in 10^-8 of the reporting
 * asset.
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

    Equity(long capitalUnits) {
        this.capitalUnits = capitalUnits;
    }

    void begin(long timeNs, long newCapitalUnits) {
        capitalUnits = newCapitalUnits;
        startNs = timeNs;
        endNs = timeNs;
        peakNs = timeNs;
        returns.forEach(each -> each.begin(timeNs, (double) newCapitalUnits));
    }

    /** @param periodNs the time that decides to which day, hour and minute the sample belongs */
    void on(long timeNs, long periodNs, long newProfitUnits) {
        endNs = timeNs;
        profitUnits = newProfitUnits;
        if (profitUnits >= peakUnits) {
            peakUnits = profitUnits;
            peakNs = timeNs;
        }
        final long units = peakUnits - profitUnits;
        final double part = (double) units / Math.max(1, capitalUnits + peakUnits);
        if (units > largest.units) {
            largest = new Drawdown(units, part, peakNs, timeNs);
        }
        if (part > deepest.part) {
            deepest = new Drawdown(units, part, peakNs, timeNs);
        }
        isLost |= capitalUnits + profitUnits <= 0;
        line.add(timeNs, (double) profitUnits);
        drawdowns.add(timeNs, 0 - part);
        for (int i = 0; !isLost && i < returns.size(); i++) {
            final Returns each = returns.get(i);
            each.on(periodNs, (double) (capitalUnits + profitUnits));
            if (each.count() >= MIN_RETURNS) {
                break; // shorter periods will not be used
            }
        }
    }

    /** Ends the test: the last period counts, even if it is incomplete. */
    void finish() {
        returns.forEach(Returns::finish);
    }

    public long capitalUnits() {
        return capitalUnits;
    }

    public long profitUnits() {
        return profitUnits;
    }

    /** The total return. */
    public double profitPart() {
        return (double) profitUnits / capitalUnits;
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

    /** Compound annual growth rate, for a year of 365 days; NaN for a test that is shorter than a day. */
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
