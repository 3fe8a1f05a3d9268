package io.lockstep.backtest.cell;

/**
 * How far the exits within candles could differ from the assumed ones, in 10^-8 of an asset.
 *
 * @param firstNs the open of the first candle with such an exit
 * @param lastNs the close of the last
 * @param candleNs the length of the longest
 */
public record ExitRange(long worseUnits, long betterUnits, long firstNs, long lastNs, long candleNs) {
    public static final ExitRange NONE = new ExitRange(0, 0, Long.MAX_VALUE, 0, 0);

    public ExitRange plus(ExitRange other) {
        return other.widthUnits() == 0
                ? this
                : new ExitRange(
                        worseUnits + other.worseUnits,
                        betterUnits + other.betterUnits,
                        Math.min(firstNs, other.firstNs),
                        Math.max(lastNs, other.lastNs),
                        Math.max(candleNs, other.candleNs));
    }

    public long widthUnits() {
        return worseUnits + betterUnits;
    }
}
