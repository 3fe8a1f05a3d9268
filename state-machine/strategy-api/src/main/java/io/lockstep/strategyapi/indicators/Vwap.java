package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;

/** The volume-weighted average of the typical price (high + low + close) / 3, over the latest bars. It is NaN without volume. */
public final class Vwap extends Indicator {
    private final Window amounts;
    private final Window volumes;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Vwap(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it with settings that can be changed while the strategy runs.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Vwap(Bars bars, Param length) {
        super(bars, "vwap", 1, 2 * Window.size(length, 1), max(length, 1), length);
        amounts = new Window(state, data, length);
        volumes = new Window(state, amounts.end(), length);
    }

    @Override
    void update() {
        amounts.add(bars.volume(0) * (bars.high(0) + bars.low(0) + bars.close()) / 3);
        // The running sum of volumes that are all 0 may be a rounding error instead.
        final boolean hasVolume = volumes.add(bars.volume(0)) && (bars.volume(0) > 0 || volumes.highest() > 0);
        main.set(hasVolume ? amounts.mean() / volumes.mean() : Double.NaN);
    }
}
