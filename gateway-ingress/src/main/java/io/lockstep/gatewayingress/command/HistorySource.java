package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.Venue;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** Supplies the candles with which a portfolio strategy warms up. */
@FunctionalInterface
public interface HistorySource {
    /** Has no candles, so strategies warm up from live bars. */
    HistorySource NONE = (_, _, _, _) -> List.of();

    /** @param volume in the base asset */
    record Candle(long openNs, BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close, BigDecimal volume) {}

    /**
     * The latest closed candles of a length, oldest first, optionally followed by the one that is still open.
     *
     * @return fewer than {@code count}, or none, if no more are available
     */
    List<Candle> latest(Venue venue, String symbol, long lengthNs, int count) throws IOException;
}
