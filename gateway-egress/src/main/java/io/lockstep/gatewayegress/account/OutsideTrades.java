package io.lockstep.gatewayegress.account;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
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

    private final Set<String> maybeOwn = new HashSet<>();

    /** @param isRecovering whether the log may have lost the symbol's shard */
    void onFound(long nowNs, String symbol, boolean isRecovering) {
        expire(nowNs);
        if (foundNs.put(symbol, nowNs) == null) {
            if (isRecovering) {
                maybeOwn.add(symbol);
            }
            LOG.warn(text(symbol, isRecovering));
        }
    }

    /** A warning ends when its lost shard has returned. */
    void onShards(Set<String> symbols) {
        foundNs.keySet().removeIf(symbol -> maybeOwn.contains(symbol) && symbols.contains(symbol));
    }

    Stream<String> warnings(long nowNs) {
        expire(nowNs);
        return Stream.concat(
                foundNs.keySet().stream().limit(MAX_NAMED).map(symbol -> text(symbol, maybeOwn.contains(symbol))),
                foundNs.size() > MAX_NAMED
                        ? Stream.of(text("further symbols", maybeOwn.equals(foundNs.keySet())))
                        : Stream.empty());
    }

    private void expire(long nowNs) {
        foundNs.values().removeIf(timeNs -> nowNs - timeNs > WARNING_NS);
        maybeOwn.retainAll(foundNs.keySet());
    }

    private static String text(String symbol, boolean mayBeLost) {
        if (mayBeLost) {
            return "the account has traded " + symbol + " outside the cell, or on a shard that the log has lost";
        }
        return "the account has traded " + symbol + " outside the cell; if that was not you, delete its API keys";
    }
}
