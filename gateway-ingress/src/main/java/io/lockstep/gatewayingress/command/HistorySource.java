package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.Venue;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Supplies the candles with which a portfolio strategy warms up. Different exchanges may be read concurrently. */
@FunctionalInterface
public interface HistorySource {
    /** Has no candles, so strategies warm up from live bars. */
    HistorySource NONE = (_, _, _, _) -> List.of();

    /** Opens the history cache. Its module is not on the core class path, so it is found as a service. */
    interface Provider {
        /**
         * @param cache its folder; null is the configured one
         * @param config the settings that differ from history.conf; null if none do
         * @throws IllegalArgumentException if a setting is invalid
         */
        HistorySource open(
                @Nullable Path cache,
                @Nullable Path config,
                @Nullable Path deployment,
                boolean mayDownload,
                Consumer<String> warnings);
    }

    /** @param volume in the base asset */
    record Candle(long openNs, BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close, BigDecimal volume) {}

    /**
     * The latest closed candles of a length, oldest first, optionally followed by the one that is still open.
     *
     * @return fewer than {@code count}, or none, if no more are available
     */
    List<Candle> latest(Venue venue, String symbol, long lengthNs, int count) throws IOException;
}
