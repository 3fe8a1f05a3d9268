package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** Bollinger Bands, with the population standard deviation: {@link #get} is the middle band, the simple average. */
public final class Bollinger extends Indicator {
    private final Window values;
    private final Param deviations;
    private final DoubleSupplier input;
    private final Output upper;
    private final Output lower;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param deviations the distance of the bands in standard deviations, usually 2
     */
    public Bollinger(Bars bars, int length, double deviations) {
        this(bars, Param.of(length), Param.of(deviations));
    }

    /**
     * Declares it on the closing prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param deviations the distance of the bands in standard deviations, usually 2
     */
    public Bollinger(Bars bars, Param length, Param deviations) {
        this(bars, length, deviations, bars::close, "");
    }

    /**
     * Declares it on any input, such as another indicator or {@code () -> bars.volume(0)}.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param deviations the distance of the bands in standard deviations, usually 2
     * @param input read once for each bar; bars where it is NaN are skipped
     */
    public Bollinger(Bars bars, Param length, Param deviations, DoubleSupplier input) {
        this(bars, length, deviations, input, " of input");
    }

    private Bollinger(Bars bars, Param length, Param deviations, DoubleSupplier input, String suffix) {
        super(bars, "bollinger" + suffix, 3, Window.size(length, 2), max(length, 2), length, deviations);
        this.deviations = deviations;
        values = new Window(state, data, length);
        this.upper = output(1);
        this.lower = output(2);
        this.input = input;
    }

    /** {@return the upper band} */
    public Line upper() {
        return upper;
    }

    /** {@return the lower band} */
    public Line lower() {
        return lower;
    }

    @Override
    void update() {
        final double width = values.add(input.getAsDouble()) ? deviations.get() * values.deviation() : Double.NaN;
        main.set(Double.isNaN(width) ? Double.NaN : values.mean());
        upper.set(get() + width);
        lower.set(get() - width);
    }
}
