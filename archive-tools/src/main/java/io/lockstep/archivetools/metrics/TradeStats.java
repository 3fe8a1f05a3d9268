package io.lockstep.archivetools.metrics;

/** Totals of a group of closed trades, in 10^-8 of the reporting asset. A ratio is NaN where it is undefined. */
public final class TradeStats {
    private long count;
    private long won;
    private long wonUnits;
    private long lostUnits;
    private double heldNs;

    public void add(long profitUnits, long durationNs) {
        count++;
        heldNs += (double) durationNs;
        if (profitUnits > 0) {
            won++;
            wonUnits += profitUnits;
        } else {
            lostUnits -= profitUnits;
        }
    }

    public long count() {
        return count;
    }

    /** The number of trades with a profit after fees and funding. */
    public long won() {
        return won;
    }

    /** Gross profit. */
    public long wonUnits() {
        return wonUnits;
    }

    /** Gross loss, as a positive number. */
    public long lostUnits() {
        return lostUnits;
    }

    public long profitUnits() {
        return wonUnits - lostUnits;
    }

    public double winRate() {
        return (double) won / count;
    }

    /** Gross profit divided by gross loss; infinite if there are winners and no losses. */
    public double profitFactor() {
        return (double) wonUnits / lostUnits;
    }

    /** Mean profit per trade, in whole units of the reporting asset. */
    public double expectancy() {
        return profitUnits() / 1e8 / count;
    }

    /** 0 without trades. */
    public long averageHeldNs() {
        return count == 0 ? 0 : Math.round(heldNs / count);
    }
}
