package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.Protection;

/** Opens the exits that commands and the engine itself need. They pass no check, and no capacity prevents them. */
final class NewExits {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final OrderTerms terms = new OrderTerms();

    NewExits(ExitParts parts) {
        orders = parts.state().orders();
        worker = parts.desk().worker();
    }

    SyntheticOrder open(long orderId, Shard shard, int senderId, OrderTerms exitTerms) {
        final SyntheticOrder exit = orders.add(orderId);
        exit.begin(shard, senderId, exitTerms);
        exit.purpose().setHasPosition(true);
        worker.begin(exit, false);
        return exit;
    }

    private SyntheticOrder open(Shard shard, int senderId, int ownerId) {
        terms.flags(false, true).purpose().set(Roles.ofExit(terms), ownerId, 0);
        return open(orders.newOrderId(), shard, senderId, terms);
    }

    /** A portfolio has one stop for its whole position, which only moves nearer. */
    void stop(Shard shard, int ownerId, Side side, long lots, long ticks) {
        final PortfolioLeg leg = shard.owners().find(ownerId);
        if (lots == 0 || ticks == 0 || Holdings.lots(shard, ownerId, side) == 0) {
            return;
        }
        if (leg != null) {
            if (!leg.reliesOnStop()) {
                shard.lostStops()
                        .put(ownerId, -side.sign() * ticks); // until it is armed, which needs the venue's minimum
            }
            leg.takeOverStop(side, ticks);
        } else {
            terms.begin(side, lots).type(OrderType.STOP_MARKET, 0).trigger(TriggerBy.QUOTE, ticks, 0);
            terms.moveToSteps(shard.instrument().priceStepTicks());
            open(shard, Owner.OPERATOR, ownerId);
        }
    }

    /** @param isForced whether it passes a kill and needs no prices, which only an operator's close can */
    SyntheticOrder close(Shard shard, int senderId, int ownerId, long lots, boolean isForced) {
        terms.begin(Holdings.closingSide(shard, ownerId), lots)
                .type(OrderType.MARKET, 0)
                .timeInForce(isForced ? TimeInForce.IOC : TimeInForce.GTC, 0);
        return open(shard, senderId, ownerId);
    }

    /** Leaves a due exit only its part for unowned coins, which the position's part must not hold up. That of a stop waits under a new id. */
    void splitOff(SyntheticOrder exit) {
        if (exit.isStop()) {
            final SyntheticOrder part = copy(exit, Owner.OPERATOR, Protection.coveredLots(exit));
            part.purpose().setExtraLots(0);
            worker.begin(part, false);
        }
        worker.resize(exit, exit.filledLots() + exit.purpose().extraLots());
    }

    private SyntheticOrder copy(SyntheticOrder old, int senderId, long lots) {
        final SyntheticOrder exit = orders.add(orders.newOrderId());
        exit.begin(old.shard(), senderId, old.terms());
        exit.purpose().setOwnerId(old.ownerId());
        OrderEdits.setQuantityLots(exit, lots);
        OrderEdits.setRetriesLeft(exit, old.retriesLeft());
        OrderEdits.restoreWaiting(exit, false, old.isTriggered(), false, old.extremeTicks(), old.slicesLeft());
        return exit;
    }

    /** Continues a waiting exit under a new id. A portfolio does that itself. */
    void reissue(SyntheticOrder old, int senderId, RejectReason reason) {
        if (old.shard().owners().find(old.strategyId()) != null) {
            worker.cancel(old, reason);
            return;
        }
        final SyntheticOrder exit = copy(old, senderId, old.leavesLots());
        OrderEdits.moveLinks(orders, old, exit);
        worker.begin(exit, false);
        worker.cancel(old, reason);
    }
}
