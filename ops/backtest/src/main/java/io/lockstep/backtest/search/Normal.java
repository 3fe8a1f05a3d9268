package io.lockstep.backtest.search;

/** The normal distribution with mean 0 and deviation 1, to six places. */
final class Normal {
    private static final double FARTHEST = 10;
    private static final int HALVINGS = 60;

    private Normal() {}

    /** After Abramowitz and Stegun, 26.2.17. */
    static double probabilityBelow(double value) {
        if (value < 0) {
            return 1 - probabilityBelow(-value);
        }
        final double t = 1 / (1 + 0.2316419 * value);
        final double sum =
                t * (0.319381530 + t * (-0.356563782 + t * (1.781477937 + t * (-1.821255978 + t * 1.330274429))));
        return 1 - Math.exp(-value * value / 2) / Math.sqrt(2 * Math.PI) * sum;
    }

    /** The value that has this probability below it. */
    static double quantile(double probability) {
        double low = -FARTHEST;
        double high = FARTHEST;
        for (int i = 0; i < HALVINGS; i++) {
            final double middle = (low + high) / 2;
            if (probabilityBelow(middle) < probability) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return (low + high) / 2;
    }
}
