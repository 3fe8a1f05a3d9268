package io.lockstep.gatewayingress.feed.protocol;

import java.util.HashSet;
import java.util.Set;

/**
 * Gives rising numbers to public trades whose ids are text: the trade's millisecond, followed by its rank in that millisecond. Redundant
 * feeds and overlapping connections thus give a trade the same number.
 */
public final class TradeNumbers {
    private static final int PER_MS = 100_000;

    private final Set<String> ids = new HashSet<>();
    private long latestMs;

    /** Returns the number of a new trade, or 0 for a duplicate. */
    public long next(String id, long timeMs, Numbering numbering, long nowNs) {
        final boolean isSameMs = timeMs == latestMs;
        final long number = timeMs * PER_MS + (isSameMs ? ids.size() : 0);
        if ((isSameMs && (ids.contains(id) || ids.size() == PER_MS)) || !numbering.isNew(number, nowNs)) {
            return 0;
        }
        if (!isSameMs) {
            ids.clear();
            latestMs = timeMs;
        }
        ids.add(id);
        return number;
    }
}
