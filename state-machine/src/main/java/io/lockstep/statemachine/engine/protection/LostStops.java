package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import org.agrona.collections.Long2LongHashMap;

/** The stops that a shard's open positions have lost, by owner. Each is remembered until its position closes or gets another stop. */
public final class LostStops {
    /** In place of a trigger price that is not known. */
    public static final long UNKNOWN_TICKS = 1;

    /** Trigger prices, negative for a short position. */
    private final Long2LongHashMap byOwner = new Long2LongHashMap(0);

    /** To be called for an order that is about to be given up, or cancelled with its whole scope. */
    public void remember(SyntheticOrder order) {
        if (OwnerStops.isStop(order)) {
            put(
                    OwnerStops.ownerOf(order),
                    -order.side().sign() * Math.max(1, order.terms().triggerTicks()));
        }
    }

    public void put(int ownerId, long signedTicks) {
        byOwner.put(ownerId, signedTicks);
    }

    public void forget(int ownerId) {
        byOwner.remove(ownerId);
    }

    /** 0 if the owner has lost no stop. */
    public long signedTicks(int ownerId) {
        return byOwner.get(ownerId);
    }

    public void onOrder(SyntheticOrder order) {
        if (!byOwner.isEmpty() && order.isArmed() && OwnerStops.isStop(order)) {
            byOwner.remove(OwnerStops.ownerOf(order));
        }
    }

    /** To be called after a trade has been attributed to its owners. */
    public void onTrade(Shard shard) {
        if (!byOwner.isEmpty()) {
            for (Owner owner = shard.owners().operator().next(); owner != null; owner = owner.next()) {
                forgetIfClosed(shard, owner.id());
            }
            forgetIfClosed(shard, SyntheticOrder.NO_STRATEGY);
        }
    }

    private void forgetIfClosed(Shard shard, int ownerId) {
        if (Long.signum(signedTicks(ownerId)) * OwnerStops.lotsOf(shard, ownerId) <= 0) {
            byOwner.remove(ownerId);
        }
    }
}
