package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.order.TriggerList;

/** Creates and moves an operator's exits for the part of a position that no portfolio owns. {@link PositionExits} governs them. */
final class SharedTrades {
    private final SyntheticOrders orders;
    private final OrderLists lists;
    private final OrderDesk desk;
    private final OrderTerms terms = new OrderTerms();

    SharedTrades(SyntheticOrders orders, OrderDesk desk, OrderLists lists) {
        this.lists = lists;
        this.orders = orders;
        this.desk = desk;
    }

    /** Moves the stop-market orders in place, and covers the rest of the position. Trailing and stop-limit orders stay as they are. */
    RejectReason setStop(Shard shard, Side side, long lots, long ticks) {
        long uncoveredLots = lots;
        SyntheticOrder growable = null;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isExit(order, shard, side, OrderType.STOP_MARKET)) {
                final long priceTicks =
                        TriggerList.price(shard.book(), order.terms().triggerBy(), side);
                if (order.isTriggered()) {
                    return RejectReason.WRONG_STATE;
                } else if (priceTicks > 0 && side.sign() * (priceTicks - ticks) >= 0) {
                    return RejectReason.TRIGGER_PRICE;
                }
                uncoveredLots -= Math.min(uncoveredLots, order.leavesLots());
                if (order.strategyId() == SyntheticOrder.NO_STRATEGY && PortfolioGuard.isOfShare(order)) {
                    growable = order;
                }
            }
        }
        if (uncoveredLots > 0 && growable == null && !orders.hasRoom(1)) {
            return RejectReason.CAPACITY;
        }
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isExit(order, shard, side, OrderType.STOP_MARKET)) {
                desk.amend(order, 0, 0, ticks);
            }
        }
        if (uncoveredLots > 0 && growable != null) {
            desk.worker().resize(growable, growable.wantedLots() + uncoveredLots);
        } else if (uncoveredLots > 0) {
            addStop(shard, side, uncoveredLots, ticks);
        }
        return RejectReason.NONE;
    }

    /** The caller checks that there is room for an order. */
    void addStop(Shard shard, Side side, long lots, long ticks) {
        terms.begin(side, lots).type(OrderType.STOP_MARKET, 0).trigger(TriggerBy.QUOTE, ticks, 0);
        desk.worker().begin(add(shard), false);
    }

    /** The order displaces targets and leaves the stops armed. Only a close of the whole position may follow another that is open. */
    RejectReason close(Shard shard, Side side, long lots, boolean isWhole) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isExit(order, shard, side, OrderType.MARKET) && !isWhole) {
                return RejectReason.WRONG_STATE;
            }
        }
        if (!orders.hasRoom(1)) {
            return RejectReason.CAPACITY;
        }
        terms.begin(side, lots).type(OrderType.MARKET, 0).timeInForce(TimeInForce.IOC, 0);
        lists.closing.startDisplacing(add(shard));
        return RejectReason.NONE;
    }

    private SyntheticOrder add(Shard shard) {
        final SyntheticOrder exit = orders.add(orders.newOrderId());
        exit.begin(shard, SyntheticOrder.NO_STRATEGY, terms.flags(false, true));
        exit.restoreClosesShareOnly(true);
        return exit;
    }

    private boolean isExit(SyntheticOrder order, Shard shard, Side side, OrderType type) {
        return order.shard() == shard
                && order.terms().side() == side
                && order.terms().type() == type
                && order.goal() != SyntheticOrder.Goal.CANCEL
                && shard.owners().find(order.strategyId()) == null
                && lists.exits.isExit(order);
    }
}
