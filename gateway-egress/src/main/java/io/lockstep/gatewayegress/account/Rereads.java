package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads a shard's fills or open orders again while one of them is unreadable. The account's other lists are read regularly anyway. */
final class Rereads {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PER_READ_NS = TimeUnit.SECONDS.toNanos(1);

    private final Collection<VenueShard> shards;
    private final UnreadableItems unreadable;
    private final FillCompletion fills;
    private final OpenOrders openOrders;
    private long dueNs;

    /** @param shards a live view */
    Rereads(Collection<VenueShard> shards, UnreadableItems unreadable, FillCompletion fills, OpenOrders openOrders) {
        this.shards = shards;
        this.unreadable = unreadable;
        this.fills = fills;
        this.openOrders = openOrders;
    }

    /** To be called while the account trades. */
    void poll(long nowNs, boolean isRateLimited) {
        if (nowNs < dueNs || isRateLimited) {
            return;
        }
        dueNs = nowNs + INTERVAL_NS;
        for (final VenueShard shard : List.copyOf(shards)) {
            if (unreadable.affects(Kind.FILL, shard)) {
                dueNs += PER_READ_NS;
                fills.reread(nowNs, shard);
            }
            if (unreadable.affects(Kind.OPEN_ORDER, shard)) {
                dueNs += PER_READ_NS;
                openOrders.lookNow(nowNs, shard);
            }
        }
    }
}
