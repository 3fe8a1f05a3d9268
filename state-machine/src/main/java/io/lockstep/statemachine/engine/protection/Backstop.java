package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/**
 * The protection that the venue has confirmed for a position.
 *
 * @param ticks the trigger price; 0 if nothing is confirmed
 */
public record Backstop(BackstopState state, long ticks, long lots) {
    public static final Backstop NONE = new Backstop(BackstopState.NONE, 0, 0);

    /** A backstop that is being cancelled no longer counts. */
    static Backstop of(
            SyntheticOrders orders, Shard shard, int ownerId, long positionLots, boolean isWanted, long nowNs) {
        long lots = 0;
        long ticks = 0;
        for (SyntheticOrder order = shard.backstops().first(); order != null; order = orders.after(order)) {
            if (OwnerStops.ownerOf(order) == ownerId && order.state().isOnBook() && OwnerStops.isStop(order)) {
                lots += order.leavesLots();
                ticks = order.terms().triggerTicks();
            }
        }
        if (lots > 0) {
            return new Backstop(
                    lots >= Math.abs(positionLots) ? BackstopState.CONFIRMED : BackstopState.PARTIAL,
                    ticks,
                    Math.min(lots, Math.abs(positionLots)));
        }
        final boolean isFailing =
                shard.backstops().failures() > 0 || shard.owners().get(ownerId).isBackstopPaused(nowNs);
        return isWanted ? new Backstop(isFailing ? BackstopState.FAILING : BackstopState.MISSING, 0, 0) : NONE;
    }
}
