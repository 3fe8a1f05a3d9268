package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.statemachine.engine.SeenIds;
import java.util.HashMap;
import java.util.Map;

/** Recognises new trades for the fills metric. Every reconciliation reads recent trades again, and those must not count twice. */
final class DistinctFills {
    /** Far more than one reconciliation reads again. */
    private static final int REMEMBERED_PER_SHARD = 4_096;

    private final Map<Integer, SeenIds> byShard = new HashMap<>();
    private long sinceNs = Long.MAX_VALUE;

    /** Trades from before the first lease were another process's to count. */
    void onLease(long nowNs) {
        sinceNs = Math.min(sinceNs, nowNs);
    }

    boolean isNew(int shardId, VenueTrade trade) {
        final long tradeId = trade.tradeId();
        final SeenIds seen = byShard.computeIfAbsent(shardId, _ -> new SeenIds());
        final boolean isForgotten = tradeId > 0 && trade.cursor() <= seen.forgotten();
        if (trade.venueTimeNs() < sinceNs || isForgotten || seen.contains(tradeId)) {
            return false;
        }
        if (trade.originalIds() == null) {
            seen.add(tradeId, REMEMBERED_PER_SHARD);
        } else {
            seen.addTimed(tradeId, trade.venueTimeNs(), REMEMBERED_PER_SHARD);
        }
        return true;
    }
}
