package io.lockstep.backtest.result;

/** The range of one value that a strategy passed to {@code because}, and how often it reached its threshold. */
public final class Reason {
    private long reached;
    private long threshold;
    private long min = Long.MAX_VALUE;
    private long max = Long.MIN_VALUE;

    void on(long value, long newThreshold) {
        threshold = newThreshold;
        reached += (newThreshold >= 0 ? value >= newThreshold : value <= newThreshold) ? 1 : 0;
        min = Math.min(min, value);
        max = Math.max(max, value);
    }

    /** How often the value was at the threshold or further from zero. */
    public long reached() {
        return reached;
    }

    /** The latest threshold. */
    public long threshold() {
        return threshold;
    }

    public long min() {
        return min;
    }

    public long max() {
        return max;
    }
}
