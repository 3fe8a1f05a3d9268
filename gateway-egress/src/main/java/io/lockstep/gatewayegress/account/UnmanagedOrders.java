package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueOrder;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports open orders at the venue that the engine does not manage. A foreign one can also stop the gateway. */
final class UnmanagedOrders implements OpenOrders.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(UnmanagedOrders.class);

    private final KnownOrders orders;
    private final Sender sender;
    private final EndedBackstops ended;
    private final boolean isHaltedByForeignOrders;

    UnmanagedOrders(KnownOrders orders, Sender sender, EndedBackstops ended, boolean isHaltedByForeignOrders) {
        this.ended = ended;
        this.orders = orders;
        this.sender = sender;
        this.isHaltedByForeignOrders = isHaltedByForeignOrders;
    }

    /** A restored log can get a lost shard back after the takeover. */
    @Override
    public void onListed(long nowNs, VenueShard shard, List<VenueOrder> open) {
        ended.read(nowNs, shard, open, () -> {}, () -> {});
    }

    @Override
    public void onUnworked(AttemptId id, VenueShard shard, VenueOrder order) {
        LOG.warn(
                "the venue has an open order on {} that the engine does not manage: {}, {}", shard.symbol(), id, order);
        orders.unworked(id, shard, order);
        if (id.orderId() == 0 && isHaltedByForeignOrders) {
            sender.stop("an order on " + shard.symbol() + " that this cell did not place: " + order);
        }
    }
}
