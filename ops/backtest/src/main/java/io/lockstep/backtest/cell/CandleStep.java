package io.lockstep.backtest.cell;

import java.util.List;

/**
 * Candles that close at the same time, at most one for each instrument. Immutable, so threads can share it.
 *
 * @param isOpening whether the step is only the opening price of an instrument's first candle, or of its first after a gap
 */
public record CandleStep(List<TickCandle> candles, boolean isOpening) {
    public long closeNs() {
        return candles.getFirst().closeNs();
    }
}
