package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** Pearson's correlation of two inputs over the latest bars, from -1 to 1; 0 if either is constant. */
public final class Correlation extends Indicator {
    private final DoubleSupplier x;
    private final DoubleSupplier y;
    private final Window xs;
    private final Window ys;

    /**
     * Declares it on the closing prices of two instruments.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param other the bars of another instrument in the same time frame
     */
    public Correlation(Bars bars, int length, Bars other) {
        this(bars, Param.of(length), bars::close, other::close);
    }

    /**
     * Declares it on any two inputs, such as returns.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param x read once for each bar; bars where either input is NaN are skipped
     * @param y read once for each bar
     */
    public Correlation(Bars bars, Param length, DoubleSupplier x, DoubleSupplier y) {
        super(bars, "correlation", 1, 2 * Window.size(length, 2), max(length, 2), length);
        this.x = x;
        this.y = y;
        xs = new Window(state, data, length);
        ys = new Window(state, xs.end(), length);
    }

    @Override
    void update() {
        final double spread =
                xs.addWith(x.getAsDouble(), ys, y.getAsDouble()) ? xs.deviation() * ys.deviation() : Double.NaN;
        main.set(spread == 0 ? 0 : xs.covariance(ys) / spread);
    }
}
