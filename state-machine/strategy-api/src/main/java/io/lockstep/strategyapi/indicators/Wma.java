package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** The weighted moving average: the oldest value has the weight 1, and the latest the weight {@code length}. */
public final class Wma extends Indicator {
    private final Window values;
    private final DoubleSupplier input;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Wma(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it on the closing prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Wma(Bars bars, Param length) {
        this(bars, length, bars::close, "");
    }

    /**
     * Declares it on any input, such as another indicator or {@code () -> bars.volume(0)}.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param input read once for each bar; bars where it is NaN are skipped
     */
    public Wma(Bars bars, Param length, DoubleSupplier input) {
        this(bars, length, input, " of input");
    }

    private Wma(Bars bars, Param length, DoubleSupplier input, String suffix) {
        super(bars, "wma" + suffix, 1, Window.size(length, 1), max(length, 1), length);
        values = new Window(state, data, length);
        this.input = input;
    }

    @Override
    void update() {
        if (!values.add(input.getAsDouble())) {
            main.set(Double.NaN);
            return;
        }
        final int n = values.length().getInt();
        double sum = 0;
        for (int i = 0; i < n; i++) {
            sum += (i + 1) * values.get(i, n);
        }
        main.set(sum / (n * (n + 1.0) / 2));
    }
}
