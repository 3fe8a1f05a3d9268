package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import org.jspecify.annotations.Nullable;

/** Gives the positions and open orders of an earlier behaviour level their owners and roles. */
final class Migration {
    private final EngineState state;
    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final RiskEngine risk;
    private final Outputs out;
    private final Links links;

    Migration(ExitParts parts, Links links) {
        state = parts.state();
        orders = state.orders();
        desk = parts.desk();
        risk = parts.risk();
        out = parts.out();
        this.links = links;
    }

    void convert(Shard shard) {
        final long sharedUnits = shard.owners().sharedUnits(shard);
        new SharedPartSplit(state, shard).split();
        final long lostTicks = shard.lostStops().signedTicks(Owner.OPERATOR);
        if (lostTicks != 0) {
            shard.lostStops().put(holderOf(shard, Owner.OPERATOR, lostTicks > 0 ? Side.SELL : Side.BUY), lostTicks);
        }
        Transfers.finish(shard);
        if (shard.owners().sharedUnits(shard) != sharedUnits) {
            out.positionChanged(shard);
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            convert(order);
        }
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            backstop.purpose().setOwnerId(holderOf(shard, backstop.strategyId(), backstop.side()));
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final long lots = Math.min(
                    order.filledLots(),
                    Holdings.lots(shard, order.ownerId(), order.side().opposite()));
            if (order.role() == OrderRole.PROTECTED_ENTRY && order.listKind() == ListKind.OTO && lots > 0) {
                links.cover(order, lots);
            }
        }
        cancelHaltedEntries(shard);
    }

    /** A halt of an earlier level has kept a resting target, even after its position was closed. It is an entry now (rule 7). */
    private void cancelHaltedEntries(Shard shard) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (!order.role().reduces()
                    && order.reservedLots() > 0
                    && Claims.rests(order)
                    && !Claims.isLeaving(order)
                    && Holdings.lots(order) == 0
                    && risk.isHalted(shard, order.strategyId())) {
                desk.cancel(order);
            }
        }
    }

    /** The owner whose position a sender's exit goes on closing. */
    private static int holderOf(Shard shard, int senderId, Side side) {
        if (shard.owners().find(senderId) != null || Holdings.lots(shard, senderId, side) > 0) {
            return senderId;
        }
        int holderId = senderId;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.leg() == null && Holdings.lots(shard, owner.id(), side) > Holdings.lots(shard, holderId, side)) {
                holderId = owner.id();
            }
        }
        return holderId;
    }

    private void convert(SyntheticOrder order) {
        final OrderTerms terms = new OrderTerms();
        terms.copyFrom(order.terms());
        decide(order, terms);
        OrderEdits.setRole(order, terms.purpose().role());
        order.purpose().setOwnerId(terms.purpose().ownerId(order.strategyId()));
        // A stop that is larger than its position is more often left over from a partial close than meant to reverse
        // it.
        final boolean keepsWalletPart =
                order.ownerId() == order.strategyId() && Holdings.isSpotSale(order.shard(), order.side());
        order.purpose().setExtraLots(keepsWalletPart ? terms.purpose().extraLots() : 0);
        if (order.role().isExit()) {
            order.reserve(order.openLots());
            if (!order.attempt().isReduceOnly()
                    && !Claims.isLeaving(order)
                    && !order.shard().instrument().kind().isSpot()) {
                desk.worker().withdraw(order);
            }
        }
        if (terms.triggerBy() == TriggerBy.MARK
                && !order.isTriggered()
                && order.shard().instrument().kind().isSpot()) {
            desk.setTriggerBy(order, TriggerBy.LAST);
        }
    }

    private void decide(SyntheticOrder order, OrderTerms terms) {
        final Shard shard = order.shard();
        final int senderId = order.strategyId();
        final int holderId = holderOf(shard, senderId, order.side());
        final boolean mustReduce = Roles.mustReduce(shard, senderId, terms);
        final SyntheticOrder parent = orders.findOpen(order.parentId());
        if (order.isEntry() && !mustReduce && protects(order, orders.findOpen(order.childId()))) {
            terms.purpose().set(OrderRole.PROTECTED_ENTRY, senderId, 0);
        } else if (parent != null && protects(parent, order)) {
            Roles.setChild(shard, senderId, terms);
        } else if (!order.isEntry() && (order.listKind() == ListKind.BRACKET || isReleasedExit(order))) {
            terms.purpose().set(Roles.ofExit(terms), holderId, 0);
        } else if (terms.type().isTriggered()
                || (order.listKind() == ListKind.OCO && terms.type() == OrderType.LIMIT)) {
            Roles.setConditional(state.strategies(), shard, holderId, terms, order.leavesLots());
        } else {
            // Earlier levels marked a close that displaces other orders by giving it a child.
            final boolean isClose = order.listKind() == ListKind.SINGLE && order.childId() != SyntheticOrder.NONE;
            final OrderRole role = isClose ? OrderRole.CLOSE : mustReduce ? OrderRole.REDUCTION : OrderRole.ENTRY;
            final boolean isOfShard = senderId == Owner.OPERATOR && !order.closesShareOnly();
            terms.purpose().set(role, isOfShard ? Owner.ANY : role.reduces() ? holderId : senderId, 0);
        }
    }

    /** The stop of an OTO whose entry has ended only closes, even if that position is gone. */
    private boolean isReleasedExit(SyntheticOrder order) {
        final SyntheticOrder entry = orders.find(order.parentId());
        return order.listKind() == ListKind.OTO
                && order.terms().type().isTriggered()
                && !order.isHeld()
                && (entry == null || protects(entry, order));
    }

    private static boolean protects(SyntheticOrder entry, @Nullable SyntheticOrder child) {
        return child != null
                && child.shard() == entry.shard()
                && Roles.protects(entry.listKind(), entry.side(), child.terms());
    }
}
