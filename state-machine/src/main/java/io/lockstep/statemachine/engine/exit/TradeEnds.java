package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Phase;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.ExitRules;
import org.jspecify.annotations.Nullable;

/**
 * Rule 6: ends an owner's trade, for commands, callbacks, loss limits and the trades of others. It cancels the owner's entries, closes
 * what they still fill, and leaves the exits until the position is flat. If the position is a leg, the whole hedged trade ends.
 */
final class TradeEnds {
    private final ExitRules rules;
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final NewExits exits;

    TradeEnds(ExitParts parts, NewExits exits) {
        rules = parts.risk().exitRules();
        orders = parts.state().orders();
        worker = parts.desk().worker();
        this.exits = exits;
    }

    /** False at behaviour level 9, where a close leaves the entries of tick strategies and of the operator. */
    boolean apply() {
        return rules.endTrades();
    }

    /** @param isForced whether the close passes a kill and needs no prices */
    void close(Shard shard, int ownerId, boolean isForced) {
        final HedgedPosition hedge = shard.owners().hedge(ownerId);
        if (hedge != null && hedge.hasPhase()) {
            hedge.dropNextTrade();
            if (!isForced && !hedge.isSuspended()) {
                hedge.end(Phase.Urgency.URGENT); // its slices close neither leg while the other cannot trade
                return;
            }
            hedge.endAt(shard);
        }
        cancelEntries(shard, ownerId, isForced);
        final PortfolioLeg leg = shard.owners().find(ownerId);
        final long lots = Holdings.lots(shard, ownerId, Holdings.closingSide(shard, ownerId));
        if (leg != null) {
            leg.close(isForced);
        } else if (lots > 0 && !hasClose(shard, ownerId, lots, isForced)) {
            exits.close(shard, Owner.OPERATOR, ownerId, lots, isForced);
        }
    }

    /** Exits that close a whole leg at market end the hedged trade, even if that leg has no fill yet. */
    static void onTrigger(SyntheticOrder exit) {
        final HedgedPosition hedge = exit.shard().owners().hedge(exit.ownerId());
        if (hedge == null || !exit.role().isExit() || !hedge.isClosedBy(exit.shard(), exit.side())) {
            return;
        }
        if (hedge.side(exit.shard()) == exit.side().sign()) {
            hedge.dropNextTrade(); // it would be entered without this exit
        } else if (exit.terms().type().isAtMarket()
                && Protection.coveredLots(exit)
                        >= Math.max(1, Holdings.lots(exit) - HedgedStops.triggeredLotsBeside(exit))) {
            hedge.endAt(exit.shard());
        }
    }

    /** So does a portfolio's close, except that of a leg which the strategy trades itself and has hedged. */
    static void review(PortfolioLeg leg) {
        final HedgedPosition hedge = leg.hedge();
        final Target target = leg.target();
        if (hedge == null || leg.side() == 0 || !isClosing(target)) {
            return;
        }
        final boolean isHedgedTrade = hedge.hedgesFills() && hedge.first().shard() == leg.shard();
        if (!isHedgedTrade || target.isClosingOut() || target.isManual()) {
            hedge.endAt(leg.shard());
        }
    }

    private static boolean isClosing(Target target) {
        return target.isClosingOut()
                || (target.isPending() && target.value() == 0 && !target.limit().isSet());
    }

    /** See {@link ExitPolicy.Commands#keepClosing}. */
    void keepClosing(Shard shard, int ownerId) {
        final Side side = Holdings.closingSide(shard, ownerId);
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if ((order.ownerId() == ownerId || order.ownerId() == Owner.ANY)
                    && order.side() == side
                    && order.terms().isImmediate()
                    && (order.attempt().liveLots() > 0 || (order.isReady() && !isRemainder(order)))) {
                return;
            }
        }
        final PortfolioLeg leg = shard.owners().find(ownerId);
        if (leg == null) {
            exits.close(shard, Owner.OPERATOR, ownerId, Holdings.lots(shard, ownerId, side), false);
        } else if (!isClosing(leg.target())) {
            leg.close(false);
        }
    }

    private static boolean isRemainder(SyntheticOrder exit) {
        return !OrderSizes.isTradable(exit.shard(), exit.side().sign() * exit.leavesLots());
    }

    /** See {@link ExitPolicy.Commands#cancelRemainders}. A portfolio ends its own. */
    void cancelRemainders(Shard shard, int ownerId) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.ownerId() == ownerId
                    && order.role().isExit()
                    && order.isReady()
                    && order.purpose().hasPosition()
                    && !order.purpose().isSweep()
                    && isRemainder(order)
                    && shard.owners().find(ownerId) == null) {
                worker.cancel(order, RejectReason.REDUCE_ONLY);
            }
        }
    }

    /** A close takes whatever other orders leave, so only an equal one makes it unnecessary. */
    private static boolean hasClose(Shard shard, int ownerId, long lots, boolean isForced) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.role() == OrderRole.CLOSE
                    && order.ownerId() == ownerId
                    && isClose(order, ownerId, Holdings.closingSide(shard, ownerId))
                    && order.leavesLots() >= lots
                    && (!isForced || ExitRules.isOperatorClose(shard, order.strategyId(), order.terms()))) {
                return true;
            }
        }
        return false;
    }

    static boolean isClose(SyntheticOrder order, int ownerId, Side side) {
        return order.role().reduces()
                && !order.purpose().isSweep()
                && order.terms().type() == OrderType.MARKET
                && Claims.isOf(order, ownerId, side)
                && !Claims.isLeaving(order)
                && !order.isHeld();
    }

    /** Whether an owner has a position, and market orders for all of it. */
    static boolean isClosing(Shard shard, int ownerId) {
        final Side side = Holdings.closingSide(shard, ownerId);
        long lots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lots += isClose(order, ownerId, side) ? order.leavesLots() : 0;
        }
        return lots >= Math.max(1, Holdings.lots(shard, ownerId, side));
    }

    /** Makes an order of {@code close --shard} a close. The order that completes the quantity ends every owner's trade. */
    void onAccepted(SyntheticOrder order) {
        final Shard shard = order.shard();
        if (order.strategyId() == Owner.OPERATOR
                && order.role().reduces()
                && ExitRules.isOperatorClose(shard, Owner.OPERATOR, order.terms())
                && order.terms().algorithm() == Algorithm.NONE
                && apply()) {
            OrderEdits.setRole(order, OrderRole.CLOSE);
            order.purpose().setHasPosition(true);
            if (order.ownerId() == Owner.ANY && isClosing(shard, Owner.ANY)) {
                abandonAll(shard);
            }
        }
    }

    /** The whole shard is being closed. */
    void abandonAll(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final int side = Transfers.heldSide(shard, owner, shard.owners().units(owner.id()));
            if (side != 0) {
                endHedge(shard, owner.hedge());
                abandon(shard, owner, side, true);
            }
        }
    }

    private static void endHedge(Shard shard, @Nullable HedgedPosition hedge) {
        if (hedge != null) {
            hedge.dropNextTrade();
            hedge.endAt(shard);
        }
    }

    /**
     * Ends the trades that a transfer has closed. The operator made any such sale, so manual entries end only if they lose their stop.
     *
     * @param traderId the owner whose own order caused it, or {@link ExitPolicy.Commands#NO_OWNER}
     */
    void afterTransfer(Shard shard, int traderId) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final int side = owner.takeReducedSide();
            if (side != 0
                    && owner.id() != traderId
                    && Transfers.tradeSide(shard, owner, shard.owners().units(owner.id())) != side
                    && (owner.id() != Owner.OPERATOR || hasManualStop(shard, side))) {
                abandon(shard, owner, side, false);
            }
        }
    }

    private static boolean hasManualStop(Shard shard, int side) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.role() == OrderRole.STOP
                    && BackstopPlan.isStopOf(order, Owner.OPERATOR, side > 0 ? Side.SELL : Side.BUY)) {
                return true;
            }
        }
        return false;
    }

    /** A portfolio that is itself leaving the position has no entry for it, and keeps a target in the opposite direction. */
    private void abandon(Shard shard, Owner owner, int side, boolean isForced) {
        if (!apply()) {
            return;
        }
        final PortfolioLeg leg = owner.leg();
        if (leg != null) {
            final Target target = leg.target();
            if (target.isManual() || (target.isPending() && side * target.value() <= 0)) {
                return;
            } else if (target.isClosingOut()) {
                if (shard.owners().completeExits()) {
                    target.drop(); // it would open the same trade again
                }
                return;
            }
            leg.abandonTarget();
        }
        cancelEntries(shard, owner.id(), isForced);
    }

    /** Held orders go first, because the end of their parents would release them. */
    void cancelEntries(Shard shard, int ownerId, boolean isForced) {
        if (apply()) {
            cancelEntries(shard, ownerId, isForced, true);
            cancelEntries(shard, ownerId, isForced, false);
        }
    }

    private void cancelEntries(Shard shard, int ownerId, boolean isForced, boolean areHeld) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.isHeld() == areHeld && OwnerStops.ownerOf(order) == ownerId && isEntry(order)) {
                order.purpose().setClosedByForce(isForced || order.purpose().isClosedByForce());
                OrderEdits.setReason(order, RejectReason.TRADE_ENDED); // it may be leaving already
                worker.cancel(order, RejectReason.TRADE_ENDED);
            }
        }
    }

    /** The stop of an OTO stays with its entry, a stop entry protects a reversed position (rule 5), and a manual spot sale opens nothing. */
    private boolean isEntry(SyntheticOrder order) {
        if (order.role().reduces()) {
            return false;
        } else if (order.isHeld()) {
            final SyntheticOrder parent = orders.findOpen(order.parentId());
            return parent == null || parent.role() != OrderRole.PROTECTED_ENTRY;
        }
        return !Lifetimes.becomesExit(order)
                && !(order.ownerId() == Owner.ANY && Holdings.isSpotSale(order.shard(), order.side()));
    }

    void onFill(SyntheticOrder order, long lots) {
        if (lots > 0 && order.reason() == RejectReason.TRADE_ENDED) {
            // A close of the whole shard would take this fill first, and leave as much of another owner's position.
            // Without such a position, a larger close could only take another owner's later entry.
            if (!(order.shard().owners().completeExits()
                    && Holdings.holders(order.shard()) > 1
                    && extendShardClose(order.shard(), order.side().opposite(), lots))) {
                closeLateFill(order, lots);
            }
        } else if (order.role().reduces() || order.isBackstop()) {
            extendShardClose(order.shard(), order.side().opposite(), lots);
        }
    }

    /** A fill that enlarges the net position also enlarges the close that covered all of it. Returns whether there is such a close. */
    private boolean extendShardClose(Shard shard, Side side, long lots) {
        final long netLots = Holdings.lots(shard, Owner.ANY, side);
        long closingLots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null && netLots > 0; order = order.nextInShard()) {
            closingLots +=
                    order.role() == OrderRole.CLOSE && order.ownerId() == Owner.ANY && isClose(order, Owner.ANY, side)
                            ? order.leavesLots()
                            : 0;
        }
        final boolean isOutgrown = closingLots > 0 && closingLots < netLots && closingLots + lots >= netLots && apply();
        if (isOutgrown) {
            exits.close(shard, Owner.OPERATOR, Owner.ANY, netLots - closingLots, true);
        }
        return isOutgrown;
    }

    /** An entry of an ended trade has filled before its cancellation. A portfolio's next trade takes the fill over. */
    private void closeLateFill(SyntheticOrder entry, long lots) {
        final boolean isForced = entry.purpose().isClosedByForce();
        final Shard shard = entry.shard();
        final int ownerId = OwnerStops.ownerOf(entry);
        final PortfolioLeg leg = shard.owners().find(ownerId);
        final long heldLots = Holdings.lots(shard, ownerId, entry.side().opposite());
        if (heldLots > 0 && leg == null) {
            exits.close(shard, Owner.OPERATOR, ownerId, Math.min(lots, heldLots), isForced);
        } else if (heldLots > 0
                && leg != null
                && !leg.target().isPending()
                && !(entry.isEnded() && heldLots > lots + OrderSizes.stepLots(shard))) {
            leg.close(isForced);
        }
    }
}
