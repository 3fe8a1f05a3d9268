package io.lockstep.archivetools.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Counts the two legs of a hedged position as one trade, and any other trade as it is. */
final class WholeTrades {
    private static final class Legs {
        private int unrecorded;
        private long profitUnits;
        private long entryNs = Long.MAX_VALUE;
        private long exitNs;
    }

    /** By shard, the whole trade that its latest trade belongs to. */
    private final Map<Integer, Legs> latest = new HashMap<>();

    private final TradeStats stats = new TradeStats();

    /** @param otherShardId the shard whose open trade this one hedges; its own if there is none */
    void onOpened(int shardId, int otherShardId) {
        final Legs legs = otherShardId == shardId ? new Legs() : Objects.requireNonNull(latest.get(otherShardId));
        legs.unrecorded++;
        latest.put(shardId, legs);
    }

    /** @param profitUnits in the reporting asset */
    void onClosed(Trade trade, long profitUnits) {
        final Legs legs = Objects.requireNonNull(latest.get(trade.shardId()));
        legs.profitUnits += profitUnits;
        legs.entryNs = Math.min(legs.entryNs, trade.entryNs());
        legs.exitNs = Math.max(legs.exitNs, trade.exitNs());
        if (--legs.unrecorded == 0) {
            stats.add(legs.profitUnits, legs.exitNs - legs.entryNs);
        }
    }

    TradeStats stats() {
        return stats;
    }
}
