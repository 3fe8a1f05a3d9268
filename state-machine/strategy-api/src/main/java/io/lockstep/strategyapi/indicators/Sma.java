package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** The simple moving average. */
public final class Sma extends Indicator {
    private final Window values;
    private final DoubleSupplier input;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Sma(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it on the closing prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Sma(Bars bars, Param length) {
        this(bars, length, bars::close, "");
    }

    /**
     * Declares it on any input, such as another indicator or {@code () -> bars.volume(0)}.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param input read once for each bar; bars where it is NaN are skipped
     */
    public Sma(Bars bars, Param length, DoubleSupplier input) {
        this(bars, length, input, " of input");
    }

    private Sma(Bars bars, Param length, DoubleSupplier input, String suffix) {
        super(bars, "sma" + suffix, 1, Window.size(length, 1), max(length, 1), length);
        values = new Window(state, data, length);
        this.input = input;
    }

    @Override
    void update() {
        main.set(values.add(input.getAsDouble()) ? values.mean() : Double.NaN);
    }
}
