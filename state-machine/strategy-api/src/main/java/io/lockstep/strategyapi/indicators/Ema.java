package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** The exponential moving average, with the weight 2 / (length + 1). Its first value is the simple average. */
public final class Ema extends Indicator {
    private final Param length;
    private final Smoothing average;
    private final DoubleSupplier input;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Ema(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it on the closing prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Ema(Bars bars, Param length) {
        this(bars, length, bars::close, "");
    }

    /**
     * Declares it on any input, such as another indicator or {@code () -> bars.volume(0)}.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param input read once for each bar; bars where it is NaN are skipped
     */
    public Ema(Bars bars, Param length, DoubleSupplier input) {
        this(bars, length, input, " of input");
    }

    private Ema(Bars bars, Param length, DoubleSupplier input, String suffix) {
        super(bars, "ema" + suffix, 1, Smoothing.SIZE, max(length, 1), length);
        this.length = length;
        average = new Smoothing(state, data);
        this.input = input;
    }

    @Override
    void update() {
        main.set(average.ema(input.getAsDouble(), length.getInt()));
    }
}
