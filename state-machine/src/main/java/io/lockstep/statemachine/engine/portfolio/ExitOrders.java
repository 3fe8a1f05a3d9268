package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one waiting order for each exit of a leg, at the size of the position. These orders reserve nothing at the venue, so they are
 * moved, resized and cancelled within one input. A triggered one waits until {@link #startTriggered} lets it go.
 */
final class ExitOrders {
    private static final ExitKind[] KINDS = ExitKind.values();

    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final RiskEngine risk;
    private final PortfolioOrders proposer;

    ExitOrders(SyntheticOrders orders, OrderDesk desk, RiskEngine risk, PortfolioOrders proposer) {
        this.orders = orders;
        this.desk = desk;
        this.risk = risk;
        this.proposer = proposer;
    }

    /** Notes what happened to the exit orders since the last pass: a trigger, or a cancellation by an operator or a halt. */
    void review(PortfolioLeg leg) {
        final Exits exits = leg.exits();
        exits.lastStop().update(leg, orders);
        for (ExitKind kind : KINDS) {
            final long orderId = exits.orderId(kind);
            final SyntheticOrder order = orderId == SyntheticOrder.NONE ? null : orders.find(orderId);
            if (order != null && order.isArmed() && !exits.isChanged(kind) && kind != ExitKind.TRAILING_STOP) {
                exits.setLevel(kind, order.terms().triggerTicks()); // an operator may have amended it
            } else if (order != null && !order.isEnded()) {
                if (order.isTriggered() && leg.target().closeOut() != Target.CloseOut.EXIT_TRIGGERED) {
                    beginCloseOut(leg, order);
                }
                if (hasLostPosition(leg, order)) {
                    cancel(leg, kind, order);
                }
            } else if (orderId != SyntheticOrder.NONE) {
                // A recovery cancels an exit only to give it a new id.
                final boolean wasCancelled = (order == null || !order.isTriggered()) && orderId >= orders.firstSafeId();
                if (wasCancelled && !isSuspended(leg) && !exits.isChanged(kind)) {
                    exits.setLevel(kind, 0);
                }
                forget(leg, kind, order);
            }
        }
    }

    /** Whether a triggered exit still waits although its position is closed. The close-out covers an entry that fills later. */
    private boolean hasLostPosition(PortfolioLeg leg, SyntheticOrder exit) {
        return exit.isTriggered()
                && exit.state() == OrderState.WAITING
                && exit.side().sign() * leg.lots() >= 0
                && risk.exitRules().apply();
    }

    private boolean isSuspended(PortfolioLeg leg) {
        final int strategyId = leg.portfolio().strategyId();
        return risk.exitRules().areSuspended(leg.shard(), strategyId)
                && !risk.exitRules().classifier().armsInKill(leg.shard(), strategyId);
    }

    private void beginCloseOut(PortfolioLeg leg, @Nullable SyntheticOrder triggered) {
        if (triggered != null) {
            leg.trade().setTriggeredExit(ExitKind.of(triggered));
        }
        leg.exits().lastStop().update(leg, orders);
        cancelExcept(leg, triggered);
        leg.exits().clearLevels();
        leg.closeOut(Target.CloseOut.EXIT_TRIGGERED);
    }

    /** Cancels the orders, and keeps the levels. */
    void disarm(PortfolioLeg leg) {
        cancelExcept(leg, null);
    }

    private void cancelExcept(PortfolioLeg leg, @Nullable SyntheticOrder kept) {
        for (ExitKind kind : KINDS) {
            final SyntheticOrder order = open(leg, kind);
            if (order != null && order != kept) {
                cancel(leg, kind, order);
            }
        }
    }

    private void cancel(PortfolioLeg leg, ExitKind kind, SyntheticOrder order) {
        forget(leg, kind, order);
        desk.cancel(order);
    }

    private static void forget(PortfolioLeg leg, ExitKind kind, @Nullable SyntheticOrder order) {
        final Exits exits = leg.exits();
        exits.setOrderId(kind, SyntheticOrder.NONE);
        if (kind == ExitKind.TRAILING_STOP) {
            final boolean goesOn =
                    order != null && exits.level(kind) != 0 && order.side().sign() == -exits.side();
            exits.setBestTicks(order != null && goesOn && !order.awaitsActivation() ? order.extremeTicks() : 0);
        }
    }

    private @Nullable SyntheticOrder open(PortfolioLeg leg, ExitKind kind) {
        final long orderId = leg.exits().orderId(kind);
        return orderId == SyntheticOrder.NONE ? null : orders.findOpen(orderId);
    }

    /** The exit that was triggered and has not ended; null if there is none. */
    @Nullable
    SyntheticOrder triggered(PortfolioLeg leg) {
        for (ExitKind kind : KINDS) {
            final SyntheticOrder order = open(leg, kind);
            if (order != null && order.isTriggered()) {
                return order;
            }
        }
        return null;
    }

    /** To be called when no other order of the leg is open, so that the position cannot be closed twice. */
    void startTriggered(PortfolioLeg leg, SyntheticOrder exit) {
        if (exit.state() != OrderState.WAITING || exit.reservedLots() > 0) {
            return;
        }
        if (leg.side() != -exit.side().sign()) {
            desk.cancel(exit);
            return;
        }
        resize(leg, exit);
        if (exit.sliceTimerId() == Timers.NONE) {
            desk.start(exit);
        }
    }

    private void resize(PortfolioLeg leg, SyntheticOrder exit) {
        final long lots = exitLots(leg);
        if (exit.leavesLots() != lots) {
            desk.replace(exit, 0, exit.filledLots() + lots);
        }
    }

    private long exitLots(PortfolioLeg leg) {
        return risk.exitRules().apply() ? Math.abs(leg.lots()) : LegacySizing.exitLots(leg);
    }

    /** Brings the orders in line with the levels and the position. */
    void update(PortfolioLeg leg) {
        if (!leg.target().isClosingOut() && !leg.trade().hasRemainder()) {
            leg.trade().setTriggeredExit(null);
        }
        final Exits exits = leg.exits();
        final int side = protectedSide(leg);
        final int targetSide = Long.signum(leg.target().value());
        final SyntheticOrder working = orders.findOpen(leg.target().orderId());
        final SyntheticOrder entry =
                working != null ? working : orders.findOpen(leg.target().limit().orderId());
        final int boundSide = exits.side();
        final boolean hadStop = side != 0 ? side == boundSide && leg.reliesOnStop() : isEnteringWithStop(leg, entry);
        if (side == 0) {
            reportRemainder(leg); // before the levels are bound to the next position
        }
        exits.bindChanges(targetSide == 0 ? side : targetSide);
        if (hadStop && boundSide != exits.side() && risk.exitRules().apply()) {
            closeBeforeReversal(leg);
        }
        if (exits.side() == 0) {
            exits.setSide(side);
        }

        final boolean protects = side != 0 && side == exits.side();
        if (!protects) {
            exits.setBestTicks(0);
            if (!awaitsEntry(leg, targetSide, entry)) {
                reportRemainder(leg);
                exits.clearLevels();
            }
        }
        final boolean isBeingClosed =
                working != null && working.side().sign() == -side && working.leavesLots() >= Math.abs(leg.lots());
        for (ExitKind kind : KINDS) {
            if (leg.target().closeOut() != Target.CloseOut.EXIT_TRIGGERED) {
                update(leg, kind, protects && !isBeingClosed);
            } else if (leg.shard().owners().areSeparate()) {
                cancelIfReversed(leg, kind);
            }
        }
        exits.acceptChanges();
        if (leg.hasClosableRemainder()) {
            closeRemainder(leg, working);
        }
    }

    /** A remainder has no stop, so it waits only for an entry that makes it part of a new position. */
    private void closeRemainder(PortfolioLeg leg, @Nullable SyntheticOrder working) {
        final Target target = leg.target();
        if (!leg.holdsLimitOrders() && leg.firstLimitOrder() == null) {
            beginCloseOut(leg, null);
        } else if (leg.shard().owners().areSeparate()
                && !target.isManual()
                && !target.isClosingOut()
                && !OrderSizes.mayGrow(leg, working)) {
            closeBeforeReversal(leg);
        }
    }

    /** An assignment can reverse a position without a fill. */
    private void cancelIfReversed(PortfolioLeg leg, ExitKind kind) {
        final SyntheticOrder exit = open(leg, kind);
        if (exit != null && exit.isArmed() && exit.side().sign() * leg.lots() > 0) {
            cancel(leg, kind, exit);
        }
    }

    private static boolean isEnteringWithStop(PortfolioLeg leg, @Nullable SyntheticOrder working) {
        return working != null
                && working.role() == OrderRole.ENTRY
                && working.side().sign() == leg.exits().side()
                && leg.exits().hasStop();
    }

    /** A position keeps its stop when a price, or another owner's trade, takes it below the venue's minimum. */
    private int protectedSide(PortfolioLeg leg) {
        final int side = leg.side();
        for (int i = 0;
                side == 0
                        && i < KINDS.length
                        && leg.lots() != 0
                        && risk.exitRules().apply();
                i++) {
            final SyntheticOrder exit = open(leg, KINDS[i]);
            if (exit != null && exit.isArmed() && -exit.side().sign() * exit.leavesLots() == leg.lots()) {
                return Long.signum(leg.lots());
            }
        }
        return side;
    }

    /** To be called before a stop is given up. Monitoring then reports a remainder that is too small to be closed. */
    void reportRemainder(PortfolioLeg leg) {
        if (leg.lots() != 0 && leg.reliesOnStop() && risk.exitRules().apply()) {
            leg.trade().setRemainder(leg.side() == 0);
            final long level = leg.exits().level(ExitKind.STOP_LOSS);
            leg.shard()
                    .lostStops()
                    .put(
                            leg.portfolio().strategyId(),
                            Long.signum(leg.lots()) * Math.max(1, level == 0 ? leg.priceTicks() : level));
        }
    }

    /** The levels now belong to the next position, so the current one is closed as persistently as by its stop. */
    private void closeBeforeReversal(PortfolioLeg leg) {
        final Target target = leg.target();
        if (!target.isClosingOut()
                || (target.isForcedOut() && leg.shard().owners().areSeparate())) {
            cancelExcept(leg, triggered(leg));
            target.setCloseOut(Target.CloseOut.EXIT_TRIGGERED);
            target.setFailures(0);
            if (target.orderId() == SyntheticOrder.NONE) {
                target.setRetryNs(0);
            }
            leg.markChanged();
        }
    }

    private static boolean awaitsEntry(PortfolioLeg leg, int targetSide, @Nullable SyntheticOrder working) {
        final int side = leg.exits().side();
        if (side == 0) {
            return working != null || leg.firstLimitOrder() != null;
        }
        return targetSide == side || (working != null && working.side().sign() == side);
    }

    private void update(PortfolioLeg leg, ExitKind kind, boolean isWanted) {
        final SyntheticOrder order = open(leg, kind);
        final int side = leg.exits().side();
        if (order != null && order.isTriggered()) {
            return; // the next pass begins the close-out
        }
        if (order != null
                && (!isWanted || leg.exits().level(kind) == 0 || order.side().sign() == side)) {
            cancel(leg, kind, order); // if it protected the other side, the next pass places its successor
        } else if (!isWanted || leg.exits().level(kind) == 0) {
            return;
        } else if (order != null) {
            resize(leg, order);
            move(leg, kind, order);
        } else if (leg.exits().retryNs() == 0) {
            place(leg, kind);
        }
    }

    private void move(PortfolioLeg leg, ExitKind kind, SyntheticOrder order) {
        if (kind == ExitKind.TRAILING_STOP) {
            if (order.awaitsActivation()) {
                beginTrailing(leg, order);
            } else if (order.terms().trailingPpm() != leg.exits().level(kind)) {
                desk.trail(order, leg.exits().level(kind), order.extremeTicks());
            }
        } else if (order.terms().triggerTicks() != triggerTicks(leg, kind)) {
            if (isReached(leg, kind) && !risk.exitRules().apply()) {
                beginCloseOut(leg, null);
            } else {
                desk.amend(order, 0, 0, triggerTicks(leg, kind));
                triggerIfReached(leg, kind, order);
            }
        }
    }

    private void place(PortfolioLeg leg, ExitKind kind) {
        final Exits exits = leg.exits();
        if (isSuspended(leg)) {

            exits.setRetryNs(proposer.wakeAfter(leg, Rebalancer.RETRY_NS));
            return;
        }
        final boolean trails = kind == ExitKind.TRAILING_STOP;
        if (!trails && isReached(leg, kind) && !risk.exitRules().apply()) {
            beginCloseOut(leg, null);
            return;
        }
        final Proposal proposal = proposer.begin(leg, -exits.side() * exitLots(leg));
        proposal.terms()
                .type(kind.orderType(), 0)
                .trigger(TriggerBy.QUOTE, trails ? 0 : triggerTicks(leg, kind), trails ? exits.level(kind) : 0);
        if (proposer.decide(proposal) != RejectReason.NONE) {
            exits.setRetryNs(proposer.wakeAfter(leg, Rebalancer.RETRY_NS));
            return;
        }
        exits.setOrderId(kind, proposal.orderId());
        if (!leg.shard().owners().areSeparate() || (kind != ExitKind.TAKE_PROFIT && !exits.isChanged(kind))) {
            leg.trade().setRemainder(false); // its own stop is back. A new exit does not end a close (rule 8)
        }

        final SyntheticOrder order = open(leg, kind);
        if (trails && order != null) {
            beginTrailing(leg, order);
        } else if (order != null) {
            triggerIfReached(leg, kind, order);
        }
    }

    private void beginTrailing(PortfolioLeg leg, SyntheticOrder order) {
        final Exits exits = leg.exits();
        final long ppm = exits.level(ExitKind.TRAILING_STOP);
        final long ticks = OrderSizes.touchTicks(leg.shard(), -exits.side());
        final long activationTicks = exits.bestTicks() == 0 ? leg.trade().activationTicks() : 0;
        if (activationTicks != 0 && (ticks == 0 || exits.side() * (ticks - activationTicks) < 0)) {
            desk.trailFrom(order, ppm, activationTicks);
        } else {
            final boolean isBest = exits.bestTicks() == 0 || exits.side() * (ticks - exits.bestTicks()) > 0;
            desk.trail(order, ppm, isBest ? ticks : exits.bestTicks());
        }
    }

    /** The exit's own order closes the position, so that fills and reports show its kind. */
    private void triggerIfReached(PortfolioLeg leg, ExitKind kind, SyntheticOrder order) {
        // Only stops are recovered. A profit target that ends a trade by age must not wait for prices.
        final boolean awaitsPrices = kind == ExitKind.STOP_LOSS
                && risk.exitRules()
                        .mayHaveRestoredPrices(leg.shard(), leg.portfolio().nowNs());
        if (isReached(leg, kind) && !awaitsPrices) {
            desk.trigger(order);
            beginCloseOut(leg, order);
        }
    }

    /** Rounded to the price step, so that a stop triggers rather sooner. */
    private static long triggerTicks(PortfolioLeg leg, ExitKind kind) {
        final long step = leg.shard().instrument().priceStepTicks();
        final long level = leg.exits().level(kind);
        return Math.max(1, leg.exits().side() > 0 ? Math.ceilDiv(level, step) : level / step) * step;
    }

    private static boolean isReached(PortfolioLeg leg, ExitKind kind) {
        final long priceTicks = OrderSizes.touchTicks(leg.shard(), -leg.exits().side());
        final long gainTicks = leg.exits().side() * (priceTicks - triggerTicks(leg, kind));
        return priceTicks > 0 && (kind == ExitKind.STOP_LOSS ? gainTicks <= 0 : gainTicks >= 0);
    }
}
