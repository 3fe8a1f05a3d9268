package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;

/** Wilder's average true range, in the quote asset. */
public final class Atr extends Indicator {
    private final Param length;
    private final Smoothing ranges;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Atr(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it with settings that can be changed while the strategy runs.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Atr(Bars bars, Param length) {
        super(bars, "atr", 1, 2 + Smoothing.SIZE, max(length, 1) + 1, length);
        this.length = length;
        ranges = new Smoothing(state, data + 2);
    }

    @Override
    void update() {
        main.set(ranges.wilder(trueRange(data), length.getInt()));
    }
}
