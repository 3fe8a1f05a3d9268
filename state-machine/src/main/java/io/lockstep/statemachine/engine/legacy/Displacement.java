package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.Proposal;

/** Moves resting orders out of the way of an exit: those that reserve its position, and those that it would trade with. */
final class Displacement {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final PositionExits exits;

    Displacement(SyntheticOrders orders, OrderWorker worker, PositionExits exits) {
        this.orders = orders;
        this.worker = worker;
        this.exits = exits;
    }

    /** Shrinks or cancels the oldest resting orders until a quantity fits into the position. Returns whether any is in the way. */
    boolean makeRoom(Shard shard, Side side, long lots) {
        return release(
                shard, side, lots + shard.exposure().workingLots(side) - SharedPart.closableLots(shard, side), false);
    }

    /** Whether an exit of the shared position, together with the others, exceeds what no portfolio owns. */
    boolean exceedsShare(SyntheticOrder exit) {
        return closesShare(exit)
                && excessOverShare(exit.shard(), exit.terms().side(), exit.leavesLots()) > exit.reservedLots();
    }

    /** Whether a tick strategy's new market order, together with the open ones, would close a portfolio's position. */
    boolean oversellsShare(Proposal sale) {
        final Shard shard = sale.shard();
        return sale.terms().type() == OrderType.MARKET
                && SharedPart.isLimitedToShare(shard, sale.strategyId())
                && isTickStrategyClose(shard, sale.strategyId(), sale.terms())
                && excessOverShare(shard, sale.side(), sale.quantityLots()) > 0;
    }

    boolean makeRoomFor(Proposal close) {
        return (oversellsShare(close) && trimShare(close.shard(), close.side(), close.quantityLots()))
                || makeRoom(close.shard(), close.side(), close.quantityLots())
                || followsExit(close);
    }

    /** Whether an operator closes a whole position while orders in flight may leave a rest: they are smaller, or a kill ends their retries. */
    private boolean followsExit(Proposal close) {
        final Shard shard = close.shard();
        long inFlightLots = shard.exposure().workingLots(close.side());
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            inFlightLots -= order.shard() == shard && rests(order, close.side(), false) ? order.reservedLots() : 0;
        }
        return ExitRules.isOperatorClose(close.shard(), close.strategyId(), close.terms())
                && close.quantityLots()
                        > -close.side().sign() * shard.position().lots() - OrderSizes.stepLots(shard)
                && inFlightLots > 0
                && (inFlightLots < close.quantityLots() || exits.areSuspended(shard, close.strategyId()));
    }

    boolean makeRoomInShare(SyntheticOrder exit) {
        return closesShare(exit) && trimShare(exit.shard(), exit.terms().side(), exit.leavesLots());
    }

    /** Shrinks resting targets until they leave a quantity of what no portfolio owns. */
    boolean trimShare(Shard shard, Side side, long lots) {
        return release(shard, side, excessOverShare(shard, side, lots), true);
    }

    private long excessOverShare(Shard shard, Side side, long lots) {
        final long sharedLots = shard.owners().end() == 0 || shard.exposure().workingLots(side) == 0
                ? 0
                : -side.sign() * shard.owners().sharedLots(shard);
        if (sharedLots <= 0) {
            return 0;
        }
        return Math.min(lots, sharedLots) - sharedLots + closingShareLots(shard, side);
    }

    /** The quantity that working orders have reserved of what no portfolio owns. */
    long closingShareLots(Shard shard, Side side) {
        long lots = 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            lots += order.shard() == shard && order.terms().side() == side && closesShare(order)
                    ? order.reservedLots()
                    : 0;
        }
        return lots;
    }

    static boolean closesShare(SyntheticOrder order) {
        final boolean isOpposedEntry = order.closesShareOnly()
                && order.isEntry()
                && order.shard().owners().portfolioLots(order.terms().side()) > 0;
        return isOpposedEntry
                || PortfolioGuard.isOfShare(order)
                || isTickStrategyClose(order.shard(), order.strategyId(), order.terms());
    }

    private static boolean isTickStrategyClose(Shard shard, int strategyId, OrderTerms terms) {
        return strategyId != SyntheticOrder.NO_STRATEGY
                && shard.owners().find(strategyId) == null
                && (terms.isReduceOnly() || SharedPart.onlyCloses(shard, terms.side()));
    }

    private boolean release(Shard shard, Side side, long lots, boolean isOfShare) {
        long missing = lots;
        if (missing <= 0) {
            return false;
        }
        long restingLots = 0;
        long leavingLots = 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == shard && rests(order, side, isOfShare)) {
                restingLots += order.reservedLots();
                leavingLots += order.reservedLots() - keptLots(order);
            }
        }
        if (missing > restingLots) {
            return false; // other orders are already closing it
        }
        missing -= leavingLots;
        final long step = shard.instrument().quantityStepLots();
        SyntheticOrder order = orders.firstOpen();
        while (order != null && missing > 0) {
            final boolean yields = order.shard() == shard && rests(order, side, isOfShare) && keptLots(order) > 0;
            if (yields) {
                final long kept = Math.max(0, keptLots(order) - missing) / step * step;
                missing -= keptLots(order) - kept;
                worker.resize(order, order.filledLots() + kept);
            }
            order = yields ? orders.firstOpen() : orders.after(order);
        }
        return true;
    }

    private static boolean rests(SyntheticOrder order, Side side, boolean isOfShare) {
        return (!isOfShare || closesShare(order))
                && order.terms().side() == side
                && order.reservedLots() > 0
                && (!order.terms().isImmediate() || order.terms().algorithm() == Algorithm.TWAP);
    }

    private static long keptLots(SyntheticOrder order) {
        return order.goal() == SyntheticOrder.Goal.CANCEL ? 0 : Math.max(0, order.wantedLots() - order.filledLots());
    }

    /** Whether a new limit order would take the room that an exit is waiting for. */
    boolean isReserved(Shard shard, OrderTerms terms) {
        if (terms.type() != OrderType.LIMIT
                || (shard.reduceOnlyOrders() == 0 && shard.owners().end() == 0)) {
            return false;
        }
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.reason() == RejectReason.REDUCE_ONLY
                    && order.shard() == shard
                    && order.terms().side() == terms.side()
                    && order.isReady()
                    && exits.isPersistent(order)) {
                return true;
            }
        }
        return false;
    }

    /** The exit does not wait for these cancellations: the venue's self-trade prevention covers the race. */
    void cancelCrossing(SyntheticOrder exit) {
        final Book book = exit.shard().book();
        final Side side = exit.terms().side();
        if (exit.terms().isPostOnly() || book.ownQuotes().bestTicks(side.opposite()) <= 0) {
            return;
        }
        final long ticks = exit.terms().type().isAtMarket()
                ? TriggerList.price(book, TriggerBy.QUOTE, side)
                : exit.terms().priceTicks();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final boolean crosses = order.shard().book() == book
                    && order.terms().side() != side
                    && !order.terms().type().isAtMarket()
                    && !order.attempt().state().isFinal()
                    && order.goal() != SyntheticOrder.Goal.CANCEL
                    && side.sign() * (ticks - order.attempt().priceTicks()) >= 0;
            if (crosses && exits.isExit(order)) {
                worker.withdraw(order);
            } else if (crosses) {
                worker.cancel(order, RejectReason.SELF_TRADE);
            }
        }
    }
}
