package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** The least-squares line {@code y = intercept + slope * x} over the latest bars: {@link #get} is the fitted value at the latest bar.
 * The slope is 0 if x is constant. */
public final class Regression extends Indicator {
    /** Residuals below this fraction of the explained variance are rounding errors. */
    private static final double PERFECT_FIT = 1e-12;

    private final @Nullable DoubleSupplier x;
    private final DoubleSupplier y;
    private final Window xs;
    private final Window ys;
    private final Output slope;
    private final Output intercept;
    private final Output zScore;

    /**
     * Declares the trend of the closing prices; x counts the bars, from 0 at the oldest.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Regression(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares the trend of the closing prices, with a length that can be changed.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Regression(Bars bars, Param length) {
        this(bars, "trend", length, null, bars::close);
    }

    /**
     * Declares the regression of one input on another, such as the logarithms of two prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param x read once for each bar; bars where either input is NaN are skipped
     * @param y read once for each bar
     */
    public Regression(Bars bars, Param length, DoubleSupplier x, DoubleSupplier y) {
        this(bars, "regression", length, x, y);
    }

    private Regression(Bars bars, String name, Param length, @Nullable DoubleSupplier x, DoubleSupplier y) {
        super(bars, name, 4, 2 * Window.size(length, 2) + 1, max(length, 2), length);
        this.x = x;
        this.y = y;
        xs = new Window(state, data, length);
        ys = new Window(state, xs.end(), length);
        this.slope = output(1);
        this.intercept = output(2);
        this.zScore = output(3);
    }

    /** {@return the slope, which is the hedge ratio of a pair} */
    public Line slope() {
        return slope;
    }

    /** {@return the fitted value where x is 0} */
    public Line intercept() {
        return intercept;
    }

    /** {@return the latest residual, in population standard deviations of all residuals; 0 for a perfect fit} */
    public Line zScore() {
        return zScore;
    }

    @Override
    void update() {
        final double latestX = x == null ? countBar() : x.getAsDouble();
        final double latestY = y.getAsDouble();
        final double variance = xs.addWith(latestX, ys, latestY) ? xs.covariance(xs) : Double.NaN;
        final double covariance = xs.covariance(ys);
        final double beta = variance <= 0 ? 0 : covariance / variance;
        final double fitted = ys.mean() + beta * (latestX - xs.mean());
        final double residualVariance = ys.covariance(ys) - beta * covariance;
        main.set(fitted);
        slope.set(beta);
        intercept.set(fitted - beta * (x == null ? xs.length().getInt() - 1 : latestX));
        zScore.set(
                residualVariance <= PERFECT_FIT * beta * covariance
                        ? 0
                        : (latestY - fitted) / StrictMath.sqrt(residualVariance));
    }

    private double countBar() {
        state.set(ys.end(), state.get(ys.end()) + 1);
        return state.get(ys.end());
    }
}
