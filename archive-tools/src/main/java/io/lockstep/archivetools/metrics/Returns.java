package io.lockstep.archivetools.metrics;

/** The moments of the returns of equal periods. A period without data has a return of zero. */
public final class Returns {
    private static final double YEAR_NS = 365 * 86_400e9;

    private final long periodNs;
    private long period;
    private double equity;
    private double latest;
    private long count;
    private double sum;
    private double squares;
    private double cubes;
    private double fourths;
    private double downSquares;

    Returns(long periodNs) {
        this.periodNs = periodNs;
    }

    void begin(long timeNs, double capital) {
        period = timeNs / periodNs;
        equity = capital;
        latest = capital;
    }

    /** The last equity of each period counts. */
    void on(long timeNs, double newEquity) {
        if (timeNs - period * periodNs >= periodNs) {
            final long now = timeNs - period * periodNs < 2 * periodNs ? period + 1 : timeNs / periodNs;
            add(latest / equity - 1);
            count += now - period - 1;
            equity = latest;
            period = now;
        }
        latest = newEquity;
    }

    /** Adds the return of the last period. */
    void finish() {
        if (equity > 0) {
            add(latest / equity - 1);
        }
    }

    private void add(double ret) {
        count++;
        sum += ret;
        squares += ret * ret;
        cubes += ret * ret * ret;
        fourths += ret * ret * ret * ret;
        downSquares += ret < 0 ? ret * ret : 0;
    }

    public long periodNs() {
        return periodNs;
    }

    public long count() {
        return count;
    }

    private double mean() {
        return sum / count;
    }

    private double variance() {
        return Math.max(0, (squares - count * mean() * mean()) / (count - 1));
    }

    /** Not annualised; NaN if the equity never changed. */
    public double sharpeOfPeriod() {
        return mean() / Math.sqrt(variance());
    }

    /** Annualised, with a risk-free rate of 0. */
    public double sharpe() {
        return sharpeOfPeriod() * Math.sqrt(YEAR_NS / periodNs);
    }

    /** Annualised; the downside deviation is taken over all periods, with a target return of 0. */
    public double sortino() {
        return mean() / Math.sqrt(downSquares / count) * Math.sqrt(YEAR_NS / periodNs);
    }

    /** The third standardised moment. */
    public double skewness() {
        final double mean = mean();
        final double third = cubes / count - 3 * mean * squares / count + 2 * mean * mean * mean;
        return third / Math.pow(variance(), 1.5);
    }

    /** The fourth standardised moment; 3 for a normal distribution. */
    public double kurtosis() {
        final double mean = mean();
        final double fourth =
                fourths / count - 4 * mean * cubes / count + 6 * mean * mean * squares / count - 3 * Math.pow(mean, 4);
        return fourth / (variance() * variance());
    }
}
