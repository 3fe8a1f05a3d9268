package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.market.Instrument;

/**
 * How far the results of fills within candles could differ from the assumed ones, in 10^-8 of an asset.
 *
 * @param firstNs the open of the first candle with such a fill
 * @param lastNs the close of the last
 * @param candleNs the length of the longest
 * @param timedOrders how many orders depended on the prices before or after a timer inside their candle
 */
public record ExitRange(long worseUnits, long betterUnits, long firstNs, long lastNs, long candleNs, long timedOrders) {
    public static final ExitRange NONE = new ExitRange(0, 0, Long.MAX_VALUE, 0, 0, 0);

    /** Distances are in the venue's ticks. Negative ones count as 0. */
    static ExitRange of(
            SimulatedInstrument instrument, TickCandle candle, long worseTicks, long betterTicks, long lots) {
        final Instrument terms = instrument.engineBook().instrument();
        return new ExitRange(
                terms.notionalUnits(instrument.toEngine(Math.max(0, worseTicks)), Math.abs(lots)),
                terms.notionalUnits(instrument.toEngine(Math.max(0, betterTicks)), Math.abs(lots)),
                candle.openNs(),
                candle.closeNs(),
                candle.closeNs() - candle.openNs(),
                0);
    }

    ExitRange asTimedOrder() {
        return new ExitRange(worseUnits, betterUnits, firstNs, lastNs, candleNs, 1);
    }

    public ExitRange plus(ExitRange other) {
        return other.widthUnits() == 0
                ? this
                : new ExitRange(
                        worseUnits + other.worseUnits,
                        betterUnits + other.betterUnits,
                        Math.min(firstNs, other.firstNs),
                        Math.max(lastNs, other.lastNs),
                        Math.max(candleNs, other.candleNs),
                        timedOrders + other.timedOrders);
    }

    public long widthUnits() {
        return worseUnits + betterUnits;
    }
}
