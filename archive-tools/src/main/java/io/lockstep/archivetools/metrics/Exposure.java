package io.lockstep.archivetools.metrics;

/** Gross exposure over time, in the reporting asset. */
public final class Exposure {
    private long sinceNs = -1;
    private double value;
    private double totalNs;
    private double openNs;
    private double valueNs;
    private double most;

    /** @param newValue the absolute value of all positions */
    public void on(long timeNs, double newValue) {
        if (sinceNs >= 0) {
            final double passedNs = timeNs - sinceNs;
            totalNs += passedNs;
            openNs += value > 0 ? passedNs : 0;
            valueNs += value * passedNs;
        }
        sinceNs = timeNs;
        value = newValue;
        most = Math.max(most, newValue);
    }

    /** The share of the time with an open position. */
    public double openPart() {
        return totalNs == 0 ? 0 : openNs / totalNs;
    }

    /** Time-weighted, over the whole test. */
    public double average() {
        return totalNs == 0 ? 0 : valueNs / totalNs;
    }

    public double most() {
        return most;
    }
}
