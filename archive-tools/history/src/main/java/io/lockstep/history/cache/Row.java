package io.lockstep.history.cache;

import io.lockstep.codecs.log.Side;
import java.math.BigDecimal;

/** One record of a series, in natural units. */
public sealed interface Row {
    /** Milliseconds since 1970 UTC; for a candle, its open time. */
    long timeMs();

    /**
     * @param volume in the base asset
     * @param quoteVolume in the quote asset; 0 if the source has none
     */
    record Candle(
            long timeMs,
            BigDecimal open,
            BigDecimal high,
            BigDecimal low,
            BigDecimal close,
            BigDecimal volume,
            BigDecimal quoteVolume)
            implements Row {

        Candle openingAt(long openMs) {
            return new Candle(openMs, open, high, low, close, volume, quoteVolume);
        }

        public Candle followedBy(Candle next) {
            return new Candle(
                    timeMs,
                    open,
                    high.max(next.high),
                    low.min(next.low),
                    next.close,
                    volume.add(next.volume),
                    quoteVolume.add(next.quoteVolume));
        }
    }

    /**
     * @param id 0 if the source has none
     * @param taker {@link Side#NULL_VAL} if the source does not report it
     * @param quantity in the base asset
     */
    record Trade(long timeMs, long id, Side taker, BigDecimal price, BigDecimal quantity) implements Row {}

    /** @param rate the fraction of a position's value that longs paid to shorts */
    record Funding(long timeMs, BigDecimal rate) implements Row {}
}
