package io.lockstep.gatewayegress.account;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of trades in symbols without a shard. They halt nothing, so a stolen API key would otherwise go unnoticed. */
final class OutsideTrades {
    private static final Logger LOG = LoggerFactory.getLogger(OutsideTrades.class);
    private static final long WARNING_NS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_NAMED = 5;

    private final Map<String, Long> foundNs = new LinkedHashMap<>();

    void onFound(long nowNs, String symbol) {
        expire(nowNs);
        if (foundNs.put(symbol, nowNs) == null) {
            LOG.warn(text(symbol));
        }
    }

    Stream<String> warnings(long nowNs) {
        expire(nowNs);
        return Stream.concat(
                        foundNs.keySet().stream().limit(MAX_NAMED),
                        foundNs.size() > MAX_NAMED ? Stream.of("further symbols") : Stream.empty())
                .map(OutsideTrades::text);
    }

    private void expire(long nowNs) {
        foundNs.values().removeIf(timeNs -> nowNs - timeNs > WARNING_NS);
    }

    private static String text(String symbol) {
        return "the account has traded " + symbol + " outside the cell; if that was not you, delete its API keys";
    }
}
