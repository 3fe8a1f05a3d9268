package io.lockstep.backtest.cell;

/**
 * The ranges of an instrument's latest candles, as an estimate of its volatility. A large candle in a calm market is a steady trend,
 * whereas the same candle in a volatile market swings widely.
 */
final class RecentRanges {
    private static final int CAPACITY = 128;
    private static final int MIN_CANDLES = 8;

    /** The variance of the logarithm of a Brownian motion's range, which remains at a constant volatility. */
    private static final double BROWNIAN_VARIANCE = 0.085;

    /** Bounds for the logarithm of a candle's range, divided by the range that is usual at its volatility. */
    record RelativeRange(double min, double max) {
        static final RelativeRange UNKNOWN = new RelativeRange(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    }

    private final double[] ranges = new double[CAPACITY];
    private long count;

    void add(TickCandle candle) {
        if (candle.high() > candle.low()) {
            ranges[(int) (count++ % CAPACITY)] = normalisedRange(candle);
        }
    }

    /** The bounds widen with the changes of volatility among the recent candles. */
    RelativeRange compare(TickCandle candle) {
        final int size = (int) Math.min(count, CAPACITY);
        if (size < MIN_CANDLES || candle.high() == candle.low()) {
            return RelativeRange.UNKNOWN;
        }
        double sum = 0;
        double squares = 0;
        for (int i = 0; i < size; i++) {
            sum += ranges[i];
            squares += ranges[i] * ranges[i];
        }
        // The moments of a log-normal distribution, and the uniform one with the variance that chance does not explain.
        final double variance = StrictMath.log(size * squares / (sum * sum));
        final double centre = StrictMath.log(normalisedRange(candle) * size / sum) + variance / 2;
        final double radius = Math.sqrt(3 * Math.max(0, variance - BROWNIAN_VARIANCE));
        return new RelativeRange(centre - radius, centre + radius);
    }

    /** Comparable between prices and between lengths. */
    private static double normalisedRange(TickCandle candle) {
        return (double) (candle.high() - candle.low())
                / ((double) candle.high() * Math.sqrt((double) (candle.closeNs() - candle.openNs())));
    }
}
