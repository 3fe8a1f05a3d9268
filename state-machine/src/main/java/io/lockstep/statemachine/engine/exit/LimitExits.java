package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.risk.RiskScopes;

/** Rule 9: an exit with a limit price may not fill, so it must not displace a backstop or be able to open a position. */
final class LimitExits {
    private final RiskScopes scopes;

    LimitExits(RiskScopes scopes) {
        this.scopes = scopes;
    }

    /** If not, it is at the venue only while it can trade. */
    boolean mayRest(SyntheticOrder exit, long lots) {
        final Shard shard = exit.shard();
        if (exit.terms().isImmediate()) {
            return false;
        } else if (shard.instrument().kind().isSpot()) {
            return exit.side() == Side.BUY || Holdings.sellsWallet(exit) || !hasBackstop(exit);
        } else if (Holdings.openingLots(exit) > 0) {
            return !hasBackstop(exit);
        }
        return lots <= Claims.reduceOnlyLots(exit) && (!hasBackstop(exit) || !Claims.isShared(exit));
    }

    /** Whether the market has left the price of a stop-limit, or of a portfolio's limit exit, that may not rest. */
    boolean hasMissed(SyntheticOrder order) {
        final boolean isExit = order.role().isExit()
                || (order.terms().isImmediate() && order.shard().owners().isReducing(order));
        return isExit && !TriggerList.isMarketable(order) && !mayRest(order, order.reservedLots());
    }

    /** Whether an IOC or FOK order cannot trade, or a post-only order would. */
    static boolean missesItsPrice(SyntheticOrder order) {
        return TriggerList.isMarketable(order)
                ? order.terms().isPostOnly()
                : order.terms().isImmediate();
    }

    /** Whether its owner's stops need a backstop. */
    private boolean hasBackstop(SyntheticOrder exit) {
        final Shard shard = exit.shard();
        if (scopes.backstopPpm(shard, exit.ownerId()) <= 0) {
            return false;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (BackstopPlan.isStopOf(order, exit.ownerId(), exit.side())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a triggered stop-limit has missed its price so far that it becomes a market order. */
    boolean isBeyondBackstop(SyntheticOrder exit) {
        final Shard shard = exit.shard();
        final long distancePpm =
                exit.terms().type() == OrderType.STOP_LIMIT ? scopes.backstopPpm(shard, exit.ownerId()) : 0;
        final long ticks = TriggerList.price(shard.book(), TriggerBy.QUOTE, exit.side());
        return distancePpm > 0
                && ticks > 0
                && exit.side().sign()
                                * (ticks
                                        - BackstopPlan.triggerTicks(
                                                shard, exit.side(), exit.terms().triggerTicks(), distancePpm))
                        >= 0;
    }
}
