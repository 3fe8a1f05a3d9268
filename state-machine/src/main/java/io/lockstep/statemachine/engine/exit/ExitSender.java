package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Purpose;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.time.Timers;

/** Rules 7 and 8: derives the next attempt of a due exit. Whatever prevents that attempt only makes the exit wait. */
final class ExitSender {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int MAX_STOP_DOUBLINGS = 3;
    private static final int MAX_TARGET_DOUBLINGS = 6;

    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final RiskEngine risk;
    private final LimitExits limits;
    private final Remainders remainders;
    private final Links links;
    private final Room room;
    private final NewExits exits;
    private final TradeEnds ends;
    private final PassLimit passes;

    ExitSender(ExitParts parts, Links links, Room room, NewExits exits, TradeEnds ends) {
        orders = parts.state().orders();
        worker = parts.desk().worker();
        risk = parts.risk();
        passes = parts.passes();
        limits = new LimitExits(parts.state().scopes());
        remainders = new Remainders(orders, worker);
        this.links = links;
        this.room = room;
        this.exits = exits;
        this.ends = ends;
    }

    /** Takes a resting exit off the book if it may not stay there. */
    void reviewResting(SyntheticOrder exit) {
        if (exit.role() == OrderRole.STOP && exit.leavesLots() > exit.reservedLots() && ends.apply()) {
            shrinkWithPosition(exit);
        }
        final boolean mayRest = limits.mayRest(exit, exit.reservedLots());
        if (risk.exitRules().isSuspended(exit)
                || limits.isBeyondBackstop(exit)
                || !(mayRest || TriggerList.isMarketable(exit))) {
            worker.withdraw(exit);
        } else if ((!mayRest || exit.role() == OrderRole.STOP) && exit.sliceTimerId() == Timers.NONE) {
            worker.wakeAfter(exit, SECOND_NS);
        }
    }

    /** Rule 4: a triggered stop shrinks with its position, and so covers no later purchase. */
    void shrinkWithPosition(SyntheticOrder stop) {
        final long lots = Math.max(Holdings.lots(stop), stop.reservedLots());
        if (lots > 0 && lots < stop.leavesLots() && stop.purpose().extraLots() == 0 && !Claims.awaitsEntry(stop)) {
            OrderEdits.setQuantityLots(stop, stop.filledLots() + lots);
            publishQuantity(stop);
        }
    }

    private void publishQuantity(SyntheticOrder exit) {
        if (exit.shard().owners().completeExits()) {
            worker.publishPurpose(exit);
        }
    }

    void send(SyntheticOrder exit) {
        final long quantityLots = exit.quantityLots();
        final RejectReason reason = exit.reason();
        sendOrWait(exit);
        // An exit that keeps waiting for the same reason has had no event with its new quantity.
        if (exit.quantityLots() != quantityLots && exit.isReady() && exit.reason() == reason) {
            publishQuantity(exit);
        }
    }

    private void sendOrWait(SyntheticOrder exit) {
        while (sendOrAdapt(exit)) {
            if (!passes.admits(PassLimit.Loop.EXITS, exit.shard())) {
                pause(exit, RejectReason.NONE, SECOND_NS);
                return;
            }
        }
    }

    /** Returns whether it has only adapted the exit's terms, so that the exit must be decided again. */
    private boolean sendOrAdapt(SyntheticOrder exit) {
        final Shard shard = exit.shard();
        final PortfolioLeg leg = shard.owners().isExit(exit) ? shard.owners().find(exit.ownerId()) : null;
        final long closableLots = Holdings.closableLots(exit);
        if (closableLots == 0 || links.awaitsOthers(exit) || (leg != null && !leg.isReadyToExit())) {
            return false;
        } else if (exit.orderId() < orders.firstSafeId() || !worker.hasAttemptsLeft(exit)) {
            exits.reissue(exit, exit.strategyId(), RejectReason.NONE);
            return false;
        }
        final long wantedLots = fit(exit, closableLots);
        room.cancelUnsentEntries(exit, wantedLots);
        final long lots = Room.availableLots(exit, wantedLots);
        final boolean needsAll = Room.rank(exit) == 0 || Holdings.openingLots(exit) > 0;
        final boolean awaitsClose =
                exit.ownerId() != Owner.ANY && !Holdings.sellsWallet(exit) && Claims.isShardClosing(shard);
        if (lots == 0 && Room.isBehindFartherLimit(exit) && ends.apply()) {
            return dropLimit(exit);
        } else if (lots == 0
                || awaitsClose
                || Room.isAwaited(shard, exit.side(), Room.rank(exit))
                || (lots < wantedLots && needsAll && Claims.inFlightLots(shard, exit.ownerId(), exit.side()) > 0)) {
            worker.setWaiting(exit, RejectReason.NONE);
        } else if (TriggerList.isMarketable(exit) || limits.mayRest(exit, lots)) {
            return checkAndSend(exit, lots, lots == wantedLots);
        } else if (exit.terms().type() == OrderType.LIMIT) {
            return dropLimit(exit);
        } else {
            pause(exit, RejectReason.NONE, SECOND_NS);
        }
        return false;
    }

    /** Makes an exit trade at market, and returns whether it is still due. A resting target then waits in the engine for its price. */
    private boolean dropLimit(SyntheticOrder exit) {
        if (exit.terms().type() == OrderType.LIMIT) {
            OrderEdits.turnIntoTakeProfit(exit);
            OrderEdits.setReason(exit, RejectReason.NONE);
            worker.release(exit);
            return false;
        }
        setAtMarket(exit.terms());
        return true;
    }

    private static void setAtMarket(OrderTerms terms) {
        terms.type(terms.type().isStop() ? OrderType.STOP_MARKET : OrderType.TAKE_PROFIT_MARKET, 0)
                .flags(false, terms.isReduceOnly());
    }

    /** Adapts a due exit to its position and to the venue's current steps. Returns the quantity that it closes. */
    private long fit(SyntheticOrder exit, long closableLots) {
        final Shard shard = exit.shard();
        final long step = OrderSizes.stepLots(shard);
        final long lots = Math.min(closableLots, Math.ceilDiv(Math.min(closableLots, exit.leavesLots()), step) * step);
        final long wholeLots =
                lots + (Holdings.sellsWallet(exit) ? 0 : exit.purpose().extraLots());
        // While an entry works, the exit keeps its size for further fills.
        if (wholeLots > exit.leavesLots() || !Claims.awaitsEntry(exit)) {

            OrderEdits.setQuantityLots(exit, exit.filledLots() + wholeLots);
        }
        if (limits.isBeyondBackstop(exit)) {
            setAtMarket(exit.terms());

        } else if (!exit.terms().type().isAtMarket()) {
            exit.terms().moveToSteps(shard.instrument().priceStepTicks());
        }
        return lots;
    }

    /** Returns the same as {@link #sendOrAdapt}. */
    private boolean checkAndSend(SyntheticOrder exit, long closingLots, boolean isWhole) {
        final Shard shard = exit.shard();
        final long openingLots = Holdings.openingLots(exit);
        final long lots = Math.min(closingLots + openingLots, partLots(exit));
        final RejectReason reason = shard.account().hasKillFile(shard.shardId())
                ? RejectReason.GATEWAY_BLOCKED
                : risk.exitRules().isSuspended(exit)
                        ? RejectReason.HALTED
                        : risk.checkOpen(
                                exit,
                                lots,
                                Room.rank(exit) == 0 || openingLots > 0
                                        ? 0
                                        : Claims.restingLots(shard, Owner.ANY, exit.side()));
        if (reason == RejectReason.NONE && !room.clear(exit, Math.min(lots, closingLots))) {
            worker.setWaiting(exit, RejectReason.REDUCE_ONLY);
        } else if (reason == RejectReason.NONE) {
            OrderEdits.setReason(exit, RejectReason.NONE);
            worker.sendAttempt(exit, lots);
        } else if (openingLots > 0 && reason != RejectReason.NO_GATEWAY && reason != RejectReason.STALE_BOOK) {
            exit.purpose().setExtraLots(0);
            return true;
        } else if (blocksOnlyLimitOrder(exit, reason) && TriggerList.isMarketable(exit)) {
            return dropLimit(exit);
        } else if (reason != RejectReason.QUANTITY_BELOW_MINIMUM && reason != RejectReason.NOTIONAL_BELOW_MINIMUM) {
            pause(exit, reason, SECOND_NS);
        } else if (lots < closingLots) {
            exit.terms().algorithm(Algorithm.NONE, 0, 0, 0); // its parts are too small
            return true;
        } else if (isWhole && Holdings.hasWalletPart(exit) && !Holdings.sellsWallet(exit)) {
            exits.splitOff(exit);
        } else if (isWhole && remainders.mergeInto(exit)) {
            return true;
        } else if (isWhole) {
            onBelowMinimum(exit, reason);
        } else if (Room.isBehindFartherLimit(exit) && shard.owners().completeExits()) {
            return dropLimit(exit);
        } else {
            pause(exit, reason, SECOND_NS);
        }
        return false;
    }

    /** Rule 8: the market is far better than its limit, or it is a resting target, which the risk checks do not exempt as an exit. */
    private boolean blocksOnlyLimitOrder(SyntheticOrder exit, RejectReason reason) {
        return switch (reason) {
            case PRICE_COLLAR, PRICE_BAND -> true;
            case OPEN_ORDERS, ORDER_RATE, SELF_TRADE, NOTIONAL_ABOVE_MAXIMUM ->
                exit.terms().type() == OrderType.LIMIT && ends.apply();
            default -> false;
        };
    }

    private long partLots(SyntheticOrder exit) {
        final long lots = exit.terms().algorithm() == Algorithm.TWAP ? exit.nextSlice() : exit.nextPart();
        return Math.max(
                OrderSizes.stepLots(exit.shard()), Holdings.toStep(exit.shard(), risk.withSmallRemainder(exit, lots)));
    }

    /** A strategy may wait for the end of its order, so the engine takes over the rest of a stop under a new id. */
    private void onBelowMinimum(SyntheticOrder exit, RejectReason reason) {
        final boolean mayGrow = orders.findOpen(exit.parentId()) != null;
        final boolean mayRecover = exit.terms().type().isTriggered()
                && exit.filledLots() == 0
                && reason == RejectReason.NOTIONAL_BELOW_MINIMUM;
        if (exit.ownerId() == Owner.ANY && ends.apply() && !Remainders.awaitsAnotherClose(exit)) {
            worker.cancel(exit, reason); // it would later take from the position of any owner
        } else if (exit.strategyId() == Owner.OPERATOR || exit.shard().owners().isExit(exit) || mayGrow || mayRecover) {
            pause(exit, reason, SECOND_NS);
        } else if (exit.role() == OrderRole.TARGET) {
            worker.cancel(exit, reason);
        } else {
            exits.reissue(exit, Owner.OPERATOR, reason);
        }
    }

    /** An attempt has ended, and a quantity is left. */
    void onRemainder(SyntheticOrder exit) {
        final Purpose purpose = exit.purpose();
        final Attempt attempt = exit.attempt();
        if (exit.state() == OrderState.WAITING) {
            worker.changed(exit); // a late fill
        } else if (attempt.state() == OrderState.NOT_SENT && attempt.venueCode() == NotSentCause.OVER_BUDGET.code()) {
            pause(exit, RejectReason.NONE, SECOND_NS); // other orders were first, which is no reason to back off
        } else if (attempt.filledLots() == 0) {
            // A portfolio's take-profit has replaced its stop.
            final boolean keepsStop =
                    exit.role() == OrderRole.TARGET && !exit.shard().owners().isExit(exit);
            final int doublings = Math.min(purpose.failures(), keepsStop ? MAX_TARGET_DOUBLINGS : MAX_STOP_DOUBLINGS);
            purpose.setFailures(doublings + 1);
            if (Holdings.openingLots(exit) > 0 && (attempt.state() == OrderState.REJECTED || doublings > 0)) {
                purpose.setExtraLots(0);
            }
            pause(exit, RejectReason.NONE, SECOND_NS << doublings);
        } else if (exit.terms().algorithm() == Algorithm.TWAP && exit.slicesLeft() > 1) {
            OrderEdits.setSlicesLeft(exit, exit.slicesLeft() - 1);
            pause(
                    exit,
                    RejectReason.NONE,
                    exit.terms().durationNs() / exit.terms().slices());
        } else {
            purpose.setFailures(0);
            resume(exit);
        }
    }

    /** The reconciler sends it again within this input. After two withdrawals in a row it pauses, so that an input always ends. */
    void resume(SyntheticOrder exit) {
        if (exit.attempt().state() == OrderState.NOT_SENT) {
            if (exit.purpose().failures() > 0) {
                pause(exit, RejectReason.NONE, SECOND_NS);
                return;
            }
            exit.purpose().setFailures(1);
        }
        worker.cancelWake(exit);
        worker.setWaiting(exit, RejectReason.NONE);
    }

    private void pause(SyntheticOrder exit, RejectReason reason, long pauseNs) {
        worker.cancelWake(exit);
        worker.wakeAfter(exit, pauseNs);
        worker.setWaiting(exit, reason);
    }
}
