package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;

/** The moving average convergence divergence of the closing prices: {@link #get} is the shorter EMA less the longer one. */
public final class Macd extends Indicator {
    private final Param fast;
    private final Param slow;
    private final Param signalLength;
    private final Smoothing shortAverage;
    private final Smoothing longAverage;
    private final Smoothing signalAverage;
    private final Output signal;
    private final Output histogram;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param fast the length of the fast EMA, usually 12
     * @param slow the length of the slow EMA, usually 26
     * @param signalLength the length of the signal line, usually 9
     */
    public Macd(Bars bars, int fast, int slow, int signalLength) {
        this(bars, Param.of(fast), Param.of(slow), Param.of(signalLength));
    }

    /**
     * Declares it with settings that can be changed while the strategy runs.
     *
     * @param bars the bars that update it
     * @param fast the length of the fast EMA, usually 12
     * @param slow the length of the slow EMA, usually 26
     * @param signalLength the length of the signal line, usually 9
     */
    public Macd(Bars bars, Param fast, Param slow, Param signalLength) {
        super(
                bars,
                "macd",
                3,
                1 + 3 * Smoothing.SIZE,
                Math.max(max(fast, 2), max(slow, 2)) + max(signalLength, 1),
                fast,
                slow,
                signalLength);
        this.fast = fast;
        this.slow = slow;
        this.signalLength = signalLength;
        shortAverage = new Smoothing(state, data + 1);
        longAverage = new Smoothing(state, data + 1 + Smoothing.SIZE);
        signalAverage = new Smoothing(state, data + 1 + 2 * Smoothing.SIZE);
        this.signal = output(1);
        this.histogram = output(2);
    }

    /** {@return the EMA of the MACD line} */
    public Line signal() {
        return signal;
    }

    /** {@return the MACD line less the signal line} */
    public Line histogram() {
        return histogram;
    }

    @Override
    void update() {
        final int shorter = Math.min(fast.getInt(), slow.getInt());
        final int longer = Math.max(fast.getInt(), slow.getInt());
        state.set(data, Math.min(longer, state.get(data) + 1));
        // As in TA-Lib, the shorter average starts late, so that both have their first value at the same bar.
        final double shortInput = state.get(data) > longer - shorter ? bars.close() : Double.NaN;
        final double difference = shortAverage.ema(shortInput, shorter) - longAverage.ema(bars.close(), longer);
        signal.set(signalAverage.ema(difference, signalLength.getInt()));
        main.set(signal.isReady() ? difference : Double.NaN);
        histogram.set(difference - signal.get());
    }
}
