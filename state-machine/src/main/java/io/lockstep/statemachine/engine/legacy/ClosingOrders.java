package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.Proposal;

/**
 * Market orders with which a strategy closes a position that its own bracket targets have reserved: see {@link
 * Behaviour#CLOSING_DISPLACES_EXITS}. Such an order takes its quantity from the brackets, waits until the venue has released it, and is
 * then retried like a triggered stop. It is a single order whose child is a target that it displaced.
 */
final class ClosingOrders {
    private final SyntheticOrders orders;
    private final OrderLists lists;
    private final OrderWorker worker;
    private final Levels levels;

    ClosingOrders(SyntheticOrders orders, OrderWorker worker, Levels levels, OrderLists lists) {
        this.lists = lists;
        this.levels = levels;
        this.orders = orders;
        this.worker = worker;
    }

    static boolean isClosing(SyntheticOrder order) {
        return order.listKind() == ListKind.SINGLE && order.childId() != SyntheticOrder.NONE;
    }

    /** Whether a proposal would only close the position if the strategy's own targets were out of the way. */
    boolean isBlockedByTargets(Proposal proposal) {
        final Shard shard = proposal.shard();
        final long targetLots = targetLots(shard, proposal.strategyId(), proposal.side(), false);
        return proposal.terms().type() == OrderType.MARKET
                && proposal.terms().algorithm() == Algorithm.NONE
                && targetLots > 0
                && proposal.quantityLots() <= freeLots(shard, proposal.side()) + targetLots;
    }

    /** The part of the position that no order is about to close; negative if orders exceed it. */
    private static long freeLots(Shard shard, Side side) {
        return -side.sign() * shard.position().lots() - shard.exposure().workingLots(side);
    }

    private long targetLots(Shard shard, int strategyId, Side side, boolean cancelledOnly) {
        long lots = 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isTarget(order, shard, strategyId, side)
                    && (!cancelledOnly || order.goal() == SyntheticOrder.Goal.CANCEL)) {
                lots += order.reservedLots();
            }
        }
        return lots;
    }

    private static boolean isTarget(SyntheticOrder order, Shard shard, int strategyId, Side side) {
        return Brackets.isExit(order)
                && order.terms().type() == OrderType.LIMIT
                && order.reservedLots() > 0
                && order.shard() == shard
                && order.strategyId() == strategyId
                && order.terms().side() == side;
    }

    /** Opens the order of a proposal that {@link #isBlockedByTargets}. */
    void open(Proposal proposal) {
        final SyntheticOrder closing = orders.add(proposal.orderId());
        closing.begin(proposal.shard(), proposal.strategyId(), proposal.terms());
        OrderEdits.setReduceOnly(closing, true);
        OrderEdits.setRetriesLeft(closing, Proposal.STOP_RETRIES);
        displaceExits(closing);
        worker.begin(closing, true);
        worker.release(closing);
    }

    /** Whether a rejected market order closes a position that resting orders have reserved. They now give way. */
    boolean displaces(Proposal proposal, RejectReason reason) {
        final boolean isCurable = switch (reason) {
            case NONE,
                    CAPACITY,
                    INVALID_VALUE,
                    EXPIRY_PASSED,
                    QUANTITY_STEP,
                    QUANTITY_BELOW_MINIMUM,
                    NO_LIMITS,
                    INSTRUMENT_CLOSED -> false;
            // Only a reduce-only order is exempt from the minimum, and it needs the position to itself.
            case NOTIONAL_BELOW_MINIMUM -> !proposal.shard().instrument().kind().isSpot();
            case STALE_BOOK -> ExitRules.isOperatorClose(proposal.shard(), proposal.strategyId(), proposal.terms());
            default -> true;
        };
        return isCurable
                && proposal.terms().type() == OrderType.MARKET
                && lists.exits.isSendable(
                        proposal.shard(), proposal.strategyId(), proposal.terms(), proposal.quantityLots())
                && lists.displacement.makeRoomFor(proposal);
    }

    /** Opens the order of a proposal that {@link #displaces} others. It is marked as its own child. */
    void openDisplacing(Proposal proposal) {
        final SyntheticOrder closing = orders.add(proposal.orderId());
        closing.begin(proposal.shard(), proposal.strategyId(), proposal.terms());
        startDisplacing(closing);
    }

    void startDisplacing(SyntheticOrder closing) {
        OrderEdits.setChildId(closing, closing.orderId());
        worker.begin(closing, true);
        worker.release(closing);
    }

    /** Shrinks or cancels the oldest brackets first. */
    private void displaceExits(SyntheticOrder closing) {
        final Shard shard = closing.shard();
        final Side side = closing.terms().side();
        long missing =
                closing.leavesLots() - freeLots(shard, side) - targetLots(shard, closing.strategyId(), side, true);
        if (levels.has(Behaviour.PROTECTED_POSITIONS)) {
            missing = Math.min(missing, closing.leavesLots()); // the stops give up no more than is closed
        }
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            if (isTarget(order, shard, closing.strategyId(), side)) {
                OrderEdits.setChildId(closing, order.orderId());
                if (missing > 0 && order.goal() != SyntheticOrder.Goal.CANCEL) {
                    missing -= shrink(order, missing);
                }
            }
            order = order.isEnded() ? orders.firstOpen() : orders.after(order);
        }
    }

    /** Returns the quantity that the target gives up. The stop goes on protecting what remains. */
    private long shrink(SyntheticOrder target, long lots) {
        final long leaves = target.wantedLots() - target.filledLots();
        final long remaining = Math.max(0, leaves - lots);
        final SyntheticOrder stop = orders.findOpen(target.partnerId());
        final SyntheticOrder entry = orders.findOpen(target.parentId());
        if (entry != null && remaining == 0) {
            worker.cancel(entry, RejectReason.LIST_ENDED);
        }
        if (stop != null) {
            worker.resize(
                    stop,
                    levels.has(Behaviour.PROTECTED_POSITIONS)
                            ? stop.wantedLots() - (leaves - remaining)
                            : stop.filledLots() + remaining);
        }
        worker.resize(target, target.filledLots() + remaining);
        return leaves - remaining;
    }

    /** An exit's attempt has ended, so a waiting order may now fit. */
    void onExitReleased(Shard shard) {
        SyntheticOrder order = shard.reduceOnlyOrders() == 0 ? null : orders.firstOpen();
        while (order != null) {
            final SyntheticOrder next = orders.after(order);
            if (order.shard() == shard
                    && isClosing(order)
                    && order.isReady()
                    && order.attempt().number() == 0) {
                worker.checkAndStart(order);
            }
            order = next;
        }
    }
}
