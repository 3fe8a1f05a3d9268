package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import java.util.function.DoubleSupplier;

/** Wilder's relative strength index, from 0 to 100. As in TA-Lib, it is 0 if the input has never changed. */
public final class Rsi extends Indicator {
    private final Param length;
    private final Smoothing gains;
    private final Smoothing losses;
    private final DoubleSupplier input;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Rsi(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it on the closing prices.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Rsi(Bars bars, Param length) {
        this(bars, length, bars::close, "");
    }

    /**
     * Declares it on any input, such as another indicator or {@code () -> bars.volume(0)}.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param input read once for each bar; bars where it is NaN are skipped
     */
    public Rsi(Bars bars, Param length, DoubleSupplier input) {
        this(bars, length, input, " of input");
    }

    private Rsi(Bars bars, Param length, DoubleSupplier input, String suffix) {
        super(bars, "rsi" + suffix, 1, 2 + 2 * Smoothing.SIZE, max(length, 2) + 1, length);
        this.length = length;
        gains = new Smoothing(state, data + 2);
        losses = new Smoothing(state, data + 2 + Smoothing.SIZE);
        this.input = input;
    }

    @Override
    void update() {
        final double value = input.getAsDouble();
        final double change = state.get(data) == 0 ? Double.NaN : value - state.get(data + 1);
        if (Double.isFinite(value)) {
            state.set(data, 1);
            state.set(data + 1, value);
        }
        final double gain = gains.wilder(Math.max(change, 0), length.getInt());
        final double total = gain + losses.wilder(Math.max(-change, 0), length.getInt());
        main.set(total == 0 ? 0 : 100 * gain / total);
    }
}
