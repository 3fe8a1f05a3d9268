package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** The distance of the latest value from the simple average, in population standard deviations; 0 if all values are equal. */
public final class ZScore extends Indicator {
    private final Window values;
    private final DoubleSupplier input;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public ZScore(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it on the closing prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public ZScore(Bars bars, Param length) {
        this(bars, length, bars::close, "");
    }

    /**
     * Declares it on any input, such as another indicator or {@code () -> bars.volume(0)}.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param input read once for each bar; bars where it is NaN are skipped
     */
    public ZScore(Bars bars, Param length, DoubleSupplier input) {
        this(bars, length, input, " of input");
    }

    private ZScore(Bars bars, Param length, DoubleSupplier input, String suffix) {
        super(bars, "z-score" + suffix, 1, Window.size(length, 2), max(length, 2), length);
        values = new Window(state, data, length);
        this.input = input;
    }

    @Override
    void update() {
        final double value = input.getAsDouble();
        final double deviation = values.add(value) ? values.deviation() : Double.NaN;
        main.set(deviation == 0 ? 0 : (value - values.mean()) / deviation);
    }
}
