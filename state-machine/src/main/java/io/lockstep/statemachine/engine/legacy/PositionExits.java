package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScope;

/**
 * The life of every exit, whether an operator, a bracket, an OCO, a strategy or a bot placed it: its size, its retries, halts, and its
 * end. Below {@link Behaviour#PROTECTED_POSITIONS} no order is an exit in this sense.
 */
final class PositionExits {
    private final SyntheticOrders orders;
    private final OrderLists lists;
    private final OrderWorker worker;
    private final RiskEngine risk;
    private final Levels levels;

    PositionExits(SyntheticOrders orders, OrderWorker worker, RiskEngine risk, Levels levels, OrderLists lists) {
        this.lists = lists;
        this.orders = orders;
        this.worker = worker;
        this.risk = risk;
        this.levels = levels;
    }

    /** Whether an order is a stop, a target or a close of a position that its owner holds. */
    boolean isExit(SyntheticOrder order) {
        return isExit(order, order.leavesLots());
    }

    private boolean isExit(SyntheticOrder order, long leavesLots) {
        if (!hasExitTerms(order) || !levels.has(Behaviour.PROTECTED_POSITIONS)) {
            return false;
        }
        final long lots = closableLots(order);
        final boolean isSpotStop = order.terms().type().isTriggered()
                && order.terms().side() == Side.SELL
                && order.shard().instrument().kind().isSpot();
        return lots > 0
                && (order.terms().isReduceOnly()
                        || isSpotStop
                        || leavesLots <= lots
                        || order.shard().owners().isExit(order));
    }

    private static boolean hasExitTerms(SyntheticOrder order) {
        return !order.isHeld()
                && !order.isEntry()
                && order.terms().algorithm() == Algorithm.NONE
                && (order.terms().type() != OrderType.LIMIT
                        || order.listKind() == ListKind.BRACKET
                        || order.listKind() == ListKind.OCO);
    }

    /** Whether it is an exit that is retried until its position is closed. The sender of a plain market order decides that itself. */
    boolean isPersistent(SyntheticOrder order) {
        return (order.terms().type().isTriggered()
                        || ClosingOrders.isClosing(order)
                        || (order.terms().type() == OrderType.MARKET && Brackets.isExit(order)))
                && isExit(order);
    }

    /** Whether a portfolio's exit must first see how much an operator's order leaves of its position. */
    boolean awaitsOperator(SyntheticOrder order) {
        final PortfolioLeg leg = order.shard().owners().find(order.strategyId());
        return leg != null && isPersistent(order) && leg.isClosedFromOutside();
    }

    /** Whether a stop stays for the rest of the position when its target triggers or fills. The target may close only a part. */
    boolean outlives(SyntheticOrder stop, SyntheticOrder target) {
        return outlives(stop, target, 0);
    }

    /** @param filledLots a fill of the target that has reduced the position, but not yet the stop */
    boolean outlives(SyntheticOrder stop, SyntheticOrder target, long filledLots) {
        final boolean takesProfit = target.terms().type().isTriggered()
                && !target.terms().type().isStop()
                && stop.terms().type().isStop();
        return (target.terms().type() == OrderType.LIMIT || takesProfit)
                && stop.terms().type().isTriggered()
                && stop.terms().side() == target.terms().side()
                && isExit(stop, stop.leavesLots() - filledLots);
    }

    /** Whether the attempt of an owner's exit is larger than what that owner still holds. */
    static boolean exceedsPosition(SyntheticOrder order) {
        return (order.shard().owners().isExit(order) || PortfolioGuard.isOfShare(order))
                && order.terms().type().isAtMarket()
                && order.attempt().quantityLots() > closableLots(order);
    }

    private static long closableLots(SyntheticOrder order) {
        final Shard shard = order.shard();
        final long step = OrderSizes.stepLots(shard);
        final long sharedLots = -order.terms().side().sign() * shard.owners().sharedLots(shard);
        final long lots = PortfolioGuard.isOfShare(order) && sharedLots >= step
                ? sharedLots
                : SharedPart.closableLots(
                        shard, order.strategyId(), order.terms().side());
        return lots / step * step;
    }

    /** The owner's position, if it limits an order in place of the net position, which another owner offsets; otherwise 0. */
    long offsetLots(SyntheticOrder order) {
        final Shard shard = order.shard();
        final long netLots =
                Math.max(0, -order.terms().side().sign() * shard.position().lots());
        final long ownLots =
                SharedPart.closableLots(shard, order.strategyId(), order.terms().side());
        return ownLots > netLots
                        && (order.leavesLots() > netLots || ExitRules.isUrgent(order.terms()))
                        && levels.has(Behaviour.PROTECTED_POSITIONS)
                ? ownLots
                : 0;
    }

    /** Whether an urgent order is within its owner's position, and neither a kill nor a missing gateway holds it back. */
    boolean isSendable(Shard shard, int strategyId, OrderTerms terms, long lots) {
        return levels.has(Behaviour.PROTECTED_POSITIONS)
                && ExitRules.isUrgent(terms)
                && shard.account().isLeased()
                && lots <= SharedPart.closableLots(shard, strategyId, terms.side())
                && (ExitRules.isOperatorClose(shard, strategyId, terms) || !areSuspended(shard, strategyId));
    }

    boolean areSuspended(Shard shard, int strategyId) {
        return risk.exitRules().areSuspended(shard, strategyId);
    }

    /**
     * Limits a working reduce-only order to what older orders leave of the position. A triggered stop is limited only by the position, and
     * checked again before its next attempt, because those orders may end unfilled. A portfolio closes such a rest itself.
     */
    void trim(SyntheticOrder order, long freeLots) {
        final Shard shard = order.shard();

        final long maxLots = isSharedStop(order)
                ? Math.max(
                        freeLots,
                        -order.terms().side().sign() * shard.position().lots())
                : freeLots;
        final long lots = order.wantedLots() - order.filledLots();
        if (maxLots == 0) {
            worker.cancel(order, RejectReason.REDUCE_ONLY);
        } else if (lots > freeLots && order.goal() != SyntheticOrder.Goal.CANCEL) {
            worker.replace(order, order.wantedTicks(), order.filledLots() + Math.min(lots, maxLots));
        }
    }

    /** Whether a stop's next attempt would exceed the position together with the other working orders. */
    boolean exceedsUnreserved(SyntheticOrder order) {
        final Shard shard = order.shard();
        final long othersLots = shard.exposure().workingLots(order.terms().side()) - order.reservedLots();
        return othersLots > 0
                && isSharedStop(order)
                && order.leavesLots()
                        > SharedPart.closableLots(shard, order.terms().side()) - othersLots;
    }

    private boolean isSharedStop(SyntheticOrder order) {
        return order.terms().isReduceOnly()
                && order.terms().type().isStop()
                && order.terms().type().isAtMarket()
                && !order.shard().owners().isExit(order)
                && isExit(order);
    }

    /** Caps an exit at its position. Outside a halt, a spot stop that is not reduce-only may also sell other coins of the wallet. */
    void fit(SyntheticOrder exit) {
        if (exit.terms().isReduceOnly() || risk.isHalted(exit.shard(), exit.strategyId())) {
            OrderEdits.setQuantityLots(exit, exit.filledLots() + Math.min(exit.leavesLots(), closableLots(exit)));
        }
    }

    /**
     * Whether an order waits for a failed risk check to pass. Of remainders that are worth too little, only an operator's stop does: a
     * strategy would wait for its order's end.
     */
    boolean outlasts(SyntheticOrder order, RejectReason reason) {
        return switch (reason) {
            case ATTEMPTS_EXHAUSTED, QUANTITY_STEP, QUANTITY_BELOW_MINIMUM, PRICE_STEP -> false;
            case NOTIONAL_BELOW_MINIMUM ->
                isPersistent(order)
                        && (order.filledLots() == 0
                                || (order.strategyId() == SyntheticOrder.NO_STRATEGY
                                        && order.terms().type().isStop()));
            case HALTED, SHARD_IN_DOUBT ->
                isPersistent(order) || (order.terms().type() == OrderType.LIMIT && isExit(order));
            case NO_GATEWAY, STALE_BOOK, ORDER_RATE -> isPersistent(order) || returnsToBook(order);
            default -> isPersistent(order);
        };
    }

    /** Monitoring reports the rest of a stop that cannot be sent, such as a remainder below the venue's minimum. */
    void onGivenUp(SyntheticOrder order) {
        if (isExit(order)) {
            order.shard().lostStops().remember(order);
        }
    }

    /** Whether an order is sent again after an attempt that left a part unfilled. */
    boolean isResent(SyntheticOrder order) {
        return (order.terms().type().isAtMarket() || order.attempt().state() == OrderState.REJECTED)
                && isPersistent(order);
    }

    /** Whether a resting exit is placed again after a kill file, a stopping gateway or the dead-man switch has cancelled it. */
    boolean returnsToBook(SyntheticOrder order) {
        final Attempt attempt = order.attempt();
        final boolean hasFailed = attempt.state() == OrderState.NOT_SENT || attempt.state() == OrderState.REJECTED;
        return (attempt.state() == OrderState.CANCELLED || (hasFailed && attempt.number() > 1))
                && !order.terms().isImmediate()
                && isExit(order);
    }

    /** Cancels the entries of a halted scope; first those that the end of another order would release. */
    void onHalt(RiskScope scope) {
        final long firstNewId = orders.nextOrderId();
        for (int pass = 0; pass < 2; pass++) {
            SyntheticOrder order = orders.firstOpen();
            while (order != null) {
                final SyntheticOrder next = orders.after(order);
                if (order.orderId() < firstNewId && OrderDesk.isWithin(order, scope) && (order.isHeld() || pass > 0)) {
                    onHalt(order, scope.suspendsExits());
                }
                order = next != null && next.isEnded() ? orders.firstOpen() : next;
            }
        }
    }

    private void onHalt(SyntheticOrder order, boolean suspends) {
        final boolean isClose = order.terms().type() == OrderType.MARKET && !Brackets.isExit(order);
        if (order.goal() == SyntheticOrder.Goal.CANCEL
                || !(awaitsEntry(order) || isExit(order))
                || (suspends && isClose)) {
            worker.cancel(order, RejectReason.NONE);
        } else if (order.orderId() < orders.firstSafeId()
                && order.attempt().state().isFinal()) {
            reissue(order);
        } else if (suspends) {
            worker.withdraw(order);
        }
    }

    private static boolean awaitsEntry(SyntheticOrder order) {
        return order.isHeld() && order.terms().isReduceOnly() && order.parentId() != SyntheticOrder.NONE;
    }

    /** Whether an order protects a position of a strategy that stops, or a fill that is still under way. */
    boolean outlivesStrategy(SyntheticOrder order) {
        return levels.has(Behaviour.PROTECTED_POSITIONS)
                && (awaitsEntry(order) || (order.terms().type() != OrderType.MARKET && isExit(order)));
    }

    /** To be called before an attempt. Returns whether the order has ended, because it is from before a loss of records. */
    boolean retires(SyntheticOrder order) {
        if (order.orderId() >= orders.firstSafeId()
                || order.goal() == SyntheticOrder.Goal.CANCEL
                || !levels.has(Behaviour.PROTECTED_POSITIONS)) {
            return false;
        }
        if (isExit(order)) {
            reissue(order);
        } else {
            worker.cancel(order, RejectReason.NONE);
        }
        return true;
    }

    /** Lost records may have used the order's next client order id, so an exit continues under a new id. Portfolios place theirs again. */
    private void reissue(SyntheticOrder old) {
        if (old.shard().owners().find(old.strategyId()) != null || !orders.hasRoom(1)) {
            worker.cancel(old, RejectReason.NONE);
            return;
        }
        final boolean isDue = old.isTriggered() && !old.isHeld();
        final SyntheticOrder exit = orders.add(orders.newOrderId());
        exit.begin(old.shard(), old.strategyId(), old.terms());
        OrderEdits.setQuantityLots(exit, old.leavesLots());
        OrderEdits.setReduceOnly(exit, true);
        OrderEdits.setExtremeTicks(exit, old.extremeTicks());
        OrderEdits.setRetriesLeft(exit, old.retriesLeft());
        exit.restoreClosesShareOnly(old.closesShareOnly());
        OrderEdits.moveLinks(orders, old, exit);
        worker.begin(exit, old.isHeld() || isDue);
        worker.cancel(old, RejectReason.NONE);
        if (isDue && exit.terms().type().isTriggered()) {
            OrderEdits.setHeld(exit, false);
            worker.trigger(exit);
        } else if (isDue) {
            worker.release(exit);
        }
    }

    /** Ends the exits of a position that a trade has closed or reversed. A portfolio ends its own, together with their levels. */
    void onTrade(Shard shard, long netBefore, long sharedBefore) {
        if (!levels.has(Behaviour.PROTECTED_POSITIONS) || shard.scope().openOrders() == 0) {
            return;
        }
        final Side side = shard.position().lots() < netBefore ? Side.SELL : Side.BUY;
        final long step = OrderSizes.stepLots(shard);
        final boolean isFlat = SharedPart.closableLots(shard, SyntheticOrder.NO_STRATEGY, side) < step;
        final long closedLots = Math.max(-side.sign() * sharedBefore, isFlat ? -side.sign() * netBefore : 0);
        final long sharedLots = -side.sign() * shard.owners().sharedLots(shard);
        final boolean isClosed = closedLots >= step && sharedLots < step;
        // A bracket whose entry only offset another position has nothing to protect, unless more fills are to come.
        final boolean openedNothing = shard.reduceOnlyOrders() > 0
                && sharedLots >= 0
                && shard.exposure().workingLots(side) == 0;
        lists.guard.onTrade(shard);
        lists.displacement.trimShare(shard, side, 0);
        if (!isClosed && !openedNothing) {
            return;
        }
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final boolean ends = order.shard() == shard
                    && order.goal() != SyntheticOrder.Goal.CANCEL
                    && (order.terms().side() == side
                            ? isClosed && endsWith(order, closedLots, isFlat)
                            : openedNothing && Brackets.isExit(order) && order.isArmed());
            if (ends) {
                end(order);
            }
            order = ends ? orders.firstOpen() : orders.after(order);
        }
    }

    private static boolean endsWith(SyntheticOrder order, long closedLots, boolean isFlat) {
        return hasExitTerms(order)
                && order.shard().owners().find(order.strategyId()) == null
                && (order.terms().type() != OrderType.MARKET || order.isReady())
                && (PortfolioGuard.isOfShare(order)
                        || (order.terms().isReduceOnly() && isFlat)
                        || (order.leavesLots() <= closedLots && order.terms().type() != OrderType.MARKET));
    }

    /** The rest of a bracket's entry ends too, because it would have no exit. */
    private void end(SyntheticOrder exit) {
        final long entryId = exit.parentId();
        worker.cancel(exit, Brackets.isExit(exit) ? RejectReason.LIST_ENDED : RejectReason.REDUCE_ONLY);
        final SyntheticOrder entry = orders.findOpen(entryId);
        if (entry != null) {
            worker.cancel(entry, RejectReason.LIST_ENDED);
        }
    }
}
