package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;

/** The Donchian channel: {@link #get} is its middle. It includes the latest bar, so a breakout is a close above {@code
 * upper().previous()}. */
public final class Donchian extends Indicator {
    private final Window highs;
    private final Window lows;
    private final Output upper;
    private final Output lower;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Donchian(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it with settings that can be changed while the strategy runs.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Donchian(Bars bars, Param length) {
        super(bars, "donchian", 3, 2 * Window.size(length, 1), max(length, 1), length);
        highs = new Window(state, data, length);
        lows = new Window(state, highs.end(), length);
        this.upper = output(1);
        this.lower = output(2);
    }

    /** {@return the highest high} */
    public Line upper() {
        return upper;
    }

    /** {@return the lowest low} */
    public Line lower() {
        return lower;
    }

    @Override
    void update() {
        upper.set(highs.add(bars.high(0)) ? highs.highest() : Double.NaN);
        lower.set(lows.add(bars.low(0)) ? lows.lowest() : Double.NaN);
        main.set((upper.get() + lower.get()) / 2);
    }
}
