package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;

/** The slow stochastic oscillator, from 0 to 100: {@link #get} is %K. As in TA-Lib, a range of zero counts as 0. */
public final class Stochastic extends Indicator {
    private final Window highs;
    private final Window lows;
    private final Window rawValues;
    private final Window kValues;
    private final Output signal;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param smoothK the length of the average that gives %K, usually 3; 1 gives the fast stochastic
     * @param smoothD the length of the average of %K that gives %D, usually 3
     */
    public Stochastic(Bars bars, int length, int smoothK, int smoothD) {
        this(bars, Param.of(length), Param.of(smoothK), Param.of(smoothD));
    }

    /**
     * Declares it with settings that can be changed while the strategy runs.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     * @param smoothK the length of the average that gives %K, usually 3; 1 gives the fast stochastic
     * @param smoothD the length of the average of %K that gives %D, usually 3
     */
    public Stochastic(Bars bars, Param length, Param smoothK, Param smoothD) {
        super(
                bars,
                "stochastic",
                2,
                2 * Window.size(length, 1) + Window.size(smoothK, 1) + Window.size(smoothD, 1),
                max(length, 1) + max(smoothK, 1) + max(smoothD, 1),
                length,
                smoothK,
                smoothD);
        highs = new Window(state, data, length);
        lows = new Window(state, highs.end(), length);
        rawValues = new Window(state, lows.end(), smoothK);
        kValues = new Window(state, rawValues.end(), smoothD);
        this.signal = output(1);
    }

    /** {@return %D, the average of %K} */
    public Line signal() {
        return signal;
    }

    @Override
    void update() {
        final double highest = highs.add(bars.high(0)) ? highs.highest() : Double.NaN;
        final double lowest = lows.add(bars.low(0)) ? lows.lowest() : Double.NaN;
        final double raw = highest == lowest ? 0 : 100 * (bars.close() - lowest) / (highest - lowest);
        final boolean isReady = rawValues.add(raw) && kValues.add(rawValues.mean());
        main.set(isReady ? rawValues.mean() : Double.NaN);
        signal.set(isReady ? kValues.mean() : Double.NaN);
    }
}
