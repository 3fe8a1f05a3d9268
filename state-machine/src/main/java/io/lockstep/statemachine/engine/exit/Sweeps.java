package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.FillFractions;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.time.EngineClock;

/** Closes a remainder that is below the cell's step, and so has no stop, if the venue can trade it in a finer step. */
final class Sweeps {
    private static final long RETRY_NS = 1_000_000_000L;

    private final EngineClock clock;
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final ExitRules rules;
    private final NewExits exits;

    Sweeps(ExitParts parts, NewExits exits) {
        clock = parts.state().clock();
        orders = parts.state().orders();
        worker = parts.desk().worker();
        rules = parts.risk().exitRules();
        this.exits = exits;
    }

    boolean applyTo(Shard shard) {
        return shard.instrument().finerStep().exists() && rules.endTrades() && !shard.isRetired();
    }

    /** A strategy cannot see its remainder, so that is always closed. */
    void review(Shard shard) {
        for (Owner owner = shard.owners().operator().next(); owner != null && applyTo(shard); owner = owner.next()) {
            if (!hasPendingFill(shard, owner.id())) {
                open(shard, owner.id(), false);
            }
        }
    }

    /** The operator may want to keep a small position, so only the end of one of its exits closes it. */
    void onEnd(SyntheticOrder order) {
        if (order.role().isExit()
                && !order.purpose().isSweep()
                && applyTo(order.shard())
                && (order.purpose().hasPosition() || order.parentId() != SyntheticOrder.NONE)) {
            open(order.shard(), order.ownerId(), isForced(order));
        }
    }

    /** Returns whether there is a remainder to close. {@link Owner#ANY} closes that of each owner. */
    boolean open(Shard shard, int ownerId, boolean isForced) {
        boolean exists = false;
        for (Owner owner = shard.owners().operator(); owner != null && applyTo(shard); owner = owner.next()) {
            if ((ownerId == Owner.ANY || ownerId == owner.id()) && remainderUnits(shard, owner.id()) > 0) {
                exists = true;
                if (!hasSweep(shard, owner.id(), isForced)) {
                    exits.close(shard, Owner.OPERATOR, owner.id(), 1, isForced)
                            .purpose()
                            .setSweep(true);
                }
            }
        }
        return exists;
    }

    private static boolean hasSweep(Shard shard, int ownerId, boolean mustBeForced) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.purpose().isSweep() && order.ownerId() == ownerId && (!mustBeForced || isForced(order))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isForced(SyntheticOrder order) {
        return ExitRules.isOperatorClose(order.shard(), order.strategyId(), order.terms());
    }

    /** Sends a due sweep, lets it wait, or ends it. */
    void send(SyntheticOrder sweep) {
        final Shard shard = sweep.shard();
        final long units = remainderUnits(shard, sweep.ownerId());
        if (units == 0 || sweep.side() != Holdings.closingSide(shard, sweep.ownerId())) {
            worker.cancel(sweep, RejectReason.REDUCE_ONLY);
            return;
        } else if (sweep.orderId() < orders.firstSafeId() || !worker.hasAttemptsLeft(sweep)) {
            worker.cancel(sweep, RejectReason.NONE);
            open(shard, sweep.ownerId(), isForced(sweep));
            return;
        }
        final RejectReason obstacle = obstacle(sweep);
        if (obstacle != RejectReason.NONE
                || cancelLastOffer(sweep)
                || hasPendingFill(shard, sweep.ownerId())
                || hasBackstop(shard, sweep.ownerId())) {
            worker.wakeAfter(sweep, RETRY_NS);
            worker.setWaiting(sweep, obstacle);
        } else {
            OrderEdits.setReason(sweep, RejectReason.NONE);
            worker.sendAttempt(sweep, FillFractions.sizeSweep(sweep, units));
        }
    }

    /** The risk checks count whole lots, and of their other rules only these apply to an exit. */
    private RejectReason obstacle(SyntheticOrder sweep) {
        final Shard shard = sweep.shard();
        if (shard.account().hasKillFile(shard.shardId())) {
            return RejectReason.GATEWAY_BLOCKED;
        } else if (!shard.account().isLeased()) {
            return RejectReason.NO_GATEWAY;
        } else if (shard.instrument().status() != InstrumentStatus.TRADING) {
            return RejectReason.INSTRUMENT_CLOSED;
        } else if (isForced(sweep)) {
            return RejectReason.NONE;
        } else if (rules.isSuspended(sweep) || rules.mayHaveRestoredPrices(shard, clock.nowNs())) {
            return RejectReason.HALTED;
        }
        return shard.book().isFresh(clock.nowNs(), shard.limit(RiskLimit.STALE_AFTER_NS))
                ? RejectReason.NONE
                : RejectReason.STALE_BOOK;
    }

    /** Cancels a partly filled order that offers only the remainder, and returns whether there is one. */
    private boolean cancelLastOffer(SyntheticOrder sweep) {
        for (SyntheticOrder order = sweep.shard().orders().first(); order != null; order = order.nextInShard()) {
            if (Claims.isOf(order, sweep.ownerId(), sweep.side())
                    && Claims.rests(order)
                    && order.attempt().state() == OrderState.PARTIALLY_FILLED
                    && order.attempt().liveLots() <= OrderSizes.stepLots(sweep.shard())) {
                worker.cancel(order, RejectReason.REDUCE_ONLY);
                return true;
            }
        }
        return false;
    }

    private boolean hasBackstop(Shard shard, int ownerId) {
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            if (backstop.ownerId() == ownerId) {
                return true;
            }
        }
        return false;
    }

    /** Whether an order is about to change the remainder. A partly filled entry grows before the price can reach a stop. */
    private static boolean hasPendingFill(Shard shard, int ownerId) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final boolean isEntering = order.attempt().state() == OrderState.PARTIALLY_FILLED
                    && Claims.isOf(
                            order, ownerId, Holdings.closingSide(shard, ownerId).opposite());
            if (isEntering
                    || (order.attempt().liveLots() > 0
                            && (order.ownerId() == ownerId || order.ownerId() == Owner.ANY)
                            && (!Claims.rests(order) || Claims.isLeaving(order)))) {
                return true;
            }
        }
        return false;
    }

    /** What the venue can close of a position that counts as flat. */
    private static long remainderUnits(Shard shard, int ownerId) {
        final Instrument instrument = shard.instrument();
        final long units =
                instrument.finerStep().tradableUnits(Math.abs(shard.owners().units(ownerId)));
        if (units == 0 || !Holdings.isFlat(shard, ownerId)) {
            return 0;
        }
        final boolean isExempt = !instrument.filters().marketHasMinNotional()
                || (!instrument.kind().isSpot() && reducesShard(shard, ownerId));
        final long valueUnits =
                instrument.kind().isInverse() ? units : instrument.valueUnits(Transfers.valuationTicks(shard), units);
        return isExempt || valueUnits >= instrument.minNotionalUnits() ? units : 0;
    }

    /** False if other owners offset this one's position at the venue. */
    static boolean reducesShard(Shard shard, int ownerId) {
        final long units = shard.owners().units(ownerId);
        return Long.signum(units) * shard.position().units() >= Math.abs(units);
    }
}
