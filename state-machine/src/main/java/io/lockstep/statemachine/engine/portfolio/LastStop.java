package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/** A close-out cancels the stop's order. If the close then fails, the backstop returns at the price that is kept here. */
public final class LastStop {
    /** Negative for a short position. It stays zero below behaviour level 9. */
    private final long[] signedTicks;

    LastStop(Shard shard, StateBlocks blocks) {
        signedTicks = blocks.declare("the last stop on shard " + shard.shardId(), 1);
    }

    /** For a position of this sign; 0 if it had no stop. */
    public long ticks(int side) {
        return Math.max(0, side * signedTicks[0]);
    }

    public void update(PortfolioLeg leg, SyntheticOrders orders) {
        if (leg.target().closeOut() == Target.CloseOut.EXIT_TRIGGERED) {
            return;
        }
        final int side = leg.reliesOnStop() ? leg.exits().side() : 0;
        final long fixedTicks = triggerTicks(orders, leg.exits().orderId(ExitKind.STOP_LOSS), side);
        final long trailingTicks = triggerTicks(orders, leg.exits().orderId(ExitKind.TRAILING_STOP), side);
        final boolean trails = fixedTicks == 0 || (trailingTicks != 0 && side * (trailingTicks - fixedTicks) > 0);
        final long ticks = trails ? trailingTicks : fixedTicks;
        if (side == 0 || ticks != 0) {
            signedTicks[0] = side * ticks;
        }
    }

    private static long triggerTicks(SyntheticOrders orders, long orderId, int side) {
        final SyntheticOrder order = side == 0 || orderId == SyntheticOrder.NONE ? null : orders.findOpen(orderId);
        return order == null || order.side().sign() == side || order.awaitsActivation()
                ? 0
                : order.terms().triggerTicks();
    }
}
