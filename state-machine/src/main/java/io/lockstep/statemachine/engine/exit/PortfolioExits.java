package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.ExitOrders;
import io.lockstep.statemachine.engine.portfolio.Exits;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import org.jspecify.annotations.Nullable;

/** Derives the stops and take-profits of portfolios and bots from their levels, and carries their closes through. */
final class PortfolioExits extends ExitOrders {
    PortfolioExits(ExitParts parts) {
        super(parts);
    }

    @Override
    public void onExiting(PortfolioLeg leg) {
        if (!leg.target().isManual()) {
            leg.target().drop(); // one that waited behind a triggered exit would open a position
            // A recovered fill or an assignment can give the strategy a new position.
            if (leg.side() != 0
                    && !leg.target().isClosingOut()
                    && !leg.shard().owners().isLeftAsHedge(leg.strategyId())) {
                leg.closeOut(Target.CloseOut.OPERATOR);
            }
        }
    }

    /** A full close's remainder below the venue's minimum is closed as soon as it can be. */
    @Override
    public void beginPass(PortfolioLeg leg) {
        TradeEnds.review(leg);
        leg.nextExits().review();
        final Target target = leg.target();
        if (target.isManual() && target.value() == 0 && leg.lots() != 0 && leg.side() == 0) {
            leg.trade().setRemainder(true);
        }
        if (isHoldingEndedTrade(leg) && rules.endTrades()) {
            target.drop();
        }
    }

    /** Whether the target resizes a position that a command, a loss limit or the target's own new stop closes. It would buy that again. */
    private static boolean isHoldingEndedTrade(PortfolioLeg leg) {
        final Target target = leg.target();
        final Exits exits = leg.exits();
        final int side = Long.signum(target.value());
        if (side == 0 || side != leg.side() || target.isManual()) {
            return false;
        }
        return target.isForcedOut()
                || (!target.isClosingOut()
                        && exits.side() == side
                        && exits.isChanged(ExitKind.STOP_LOSS)
                        && exits.level(ExitKind.STOP_LOSS) != 0
                        && isReached(leg, ExitKind.STOP_LOSS));
    }

    @Override
    public void review(PortfolioLeg leg) {
        final Exits exits = leg.exits();
        exits.lastStop().update(leg, orders);
        for (ExitKind kind : kinds) {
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
                if (wasCancelled && !exits.isChanged(kind)) {
                    exits.setLevel(kind, 0);
                }
                forget(leg, kind, order);
            }
        }
    }

    /** Whether a triggered exit still waits although its position is closed. The close-out covers an entry that fills later. */
    private static boolean hasLostPosition(PortfolioLeg leg, SyntheticOrder exit) {
        return exit.isTriggered()
                && exit.state() == OrderState.WAITING
                && exit.side().sign() * leg.lots() >= 0;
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

    @Override
    protected long exitLots(PortfolioLeg leg) {
        return Math.abs(leg.lots());
    }

    @Override
    public void update(PortfolioLeg leg) {
        leg.nextExits().review();
        if (!leg.target().isClosingOut() && !leg.trade().hasRemainder()) {
            leg.trade().setTriggeredExit(null);
        }
        final Exits exits = leg.exits();
        final int side = protectedSide(leg);
        final int targetSide = leg.targetSide();
        final SyntheticOrder working = orders.findOpen(leg.target().orderId());
        final SyntheticOrder entry =
                working != null ? working : orders.findOpen(leg.target().limit().orderId());
        final int boundSide = exits.side();
        final boolean hadStop = side != 0 ? side == boundSide && leg.reliesOnStop() : isEnteringWithStop(leg, entry);
        if (side == 0) {
            reportRemainder(leg); // before the levels are bound to the next position
        }
        exits.bindChanges(targetSide == 0 ? side : targetSide);
        if (hadStop && boundSide != exits.side()) {
            closeBeforeReversal(leg);
        }
        if (exits.side() == 0) {
            exits.setSide(side);
        }

        final boolean protects = side != 0 && side == exits.side();
        if (!protects) {
            if (!isBetweenFills(leg)) {
                exits.setBestTicks(0);
            }
            if (!awaitsEntry(leg, targetSide, entry)) {
                reportRemainder(leg);
                exits.clearLevels();
            } else if (side == 0 && isHedgedLeg(leg)) {
                reportRemainder(leg); // the stop may be new, and a price can make the remainder closable
            }
        }
        final boolean isBeingClosed =
                working != null && working.side().sign() == -side && working.leavesLots() >= Math.abs(leg.lots());
        for (ExitKind kind : kinds) {
            if (leg.target().closeOut() != Target.CloseOut.EXIT_TRIGGERED) {
                update(leg, kind, protects && !isBeingClosed);
            } else {
                cancelIfReversed(leg, kind);
            }
        }
        exits.acceptChanges();
        if (leg.hasClosableRemainder()) {
            closeRemainder(leg, working);
        }
    }

    /** Such a leg can wait for its entry with neither an order nor a timer, so no further pass need follow. */
    private static boolean isHedgedLeg(PortfolioLeg leg) {
        final HedgedPosition hedge = leg.hedge();
        return hedge != null && hedge.hasPhase();
    }

    /** Whether the leg is flat within a hedged trade, which may buy it back. Its trailing stop then continues. */
    private static boolean isBetweenFills(PortfolioLeg leg) {
        final HedgedPosition hedge = leg.hedge();
        return hedge != null && leg.exits().side() * hedge.side(leg.shard()) > 0;
    }

    /** A remainder has no stop, so it waits only for an entry that makes it part of a new position. */
    private void closeRemainder(PortfolioLeg leg, @Nullable SyntheticOrder working) {
        final Target target = leg.target();
        if (!leg.holdsLimitOrders() && leg.firstLimitOrder() == null) {
            beginCloseOut(leg, null);
        } else if (!target.isManual() && !target.isClosingOut() && !OrderSizes.mayGrow(leg, working)) {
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
        for (int i = 0; side == 0 && i < kinds.length && leg.lots() != 0; i++) {
            final SyntheticOrder exit = open(leg, kinds[i]);
            if (exit != null && exit.isArmed() && -exit.side().sign() * exit.leavesLots() == leg.lots()) {
                return Long.signum(leg.lots());
            }
        }
        return side;
    }

    @Override
    public void reportRemainder(PortfolioLeg leg) {
        if (leg.lots() != 0 && leg.reliesOnStop()) {
            leg.trade().setRemainder(leg.side() == 0);
            final long level = leg.exits().level(ExitKind.STOP_LOSS);
            leg.shard()
                    .lostStops()
                    .put(
                            leg.strategyId(),
                            Long.signum(leg.lots()) * Math.max(1, level == 0 ? leg.priceTicks() : level));
        }
    }

    /** The levels now belong to the next position, so the current one is closed as persistently as by its stop. */
    private void closeBeforeReversal(PortfolioLeg leg) {
        final Target target = leg.target();
        if (!target.isClosingOut() || target.isForcedOut()) {
            cancelExcept(leg, triggered(leg));
            target.setCloseOut(Target.CloseOut.EXIT_TRIGGERED);
            target.setFailures(0);
            if (target.orderId() == SyntheticOrder.NONE) {
                target.setRetryNs(0);
            }
            leg.markChanged();
        }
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
            desk.amend(order, 0, 0, triggerTicks(leg, kind));
            triggerIfReached(leg, kind, order);
        }
    }

    private void place(PortfolioLeg leg, ExitKind kind) {
        final Exits exits = leg.exits();
        if (!submit(leg, kind)) {
            retryLater(leg);
            return;
        }
        if (kind != ExitKind.TAKE_PROFIT && !exits.isChanged(kind)) {
            leg.trade().setRemainder(false); // its own stop is back. A new exit does not end a close (rule 8)
        }

        final SyntheticOrder order = open(leg, kind);
        if (kind == ExitKind.TRAILING_STOP && order != null) {
            beginTrailing(leg, order);
        } else if (order != null) {
            triggerIfReached(leg, kind, order);
        }
    }

    /** The exit's own order closes the position, so that fills and reports show its kind. */
    private void triggerIfReached(PortfolioLeg leg, ExitKind kind, SyntheticOrder order) {
        // Only stops are recovered. A profit target that ends a trade by age must not wait for prices.
        final boolean awaitsPrices =
                kind == ExitKind.STOP_LOSS && rules.mayHaveRestoredPrices(leg.shard(), clock.nowNs());
        if (isReached(leg, kind) && !awaitsPrices) {
            desk.trigger(order);
            beginCloseOut(leg, order);
        }
    }

    @Override
    public void continueTriggered(PortfolioLeg leg, SyntheticOrder exit) {
        if (awaitsMinimum(leg, exit)) {
            startBelowMinimum(leg, exit);
        } else if (leg.target().isManual() && exit.state() == OrderState.WAITING) {
            desk.cancel(exit); // a kill or stale prices may block it, but not the operator's order
        } else {
            startTriggered(leg, exit);
        }
    }

    /** An exit that is worth too little waits for a better price, unless the strategy wants to trade the leg again. */
    private static boolean awaitsMinimum(PortfolioLeg leg, SyntheticOrder exit) {
        return leg.side() == 0
                && exit.state() == OrderState.WAITING
                && exit.filledLots() == 0
                && exit.leavesLots() == -exit.side().sign() * leg.lots()
                && !leg.isInvested()
                && leg.firstLimitOrder() == null;
    }

    @Override
    public boolean isOutOfDate(PortfolioLeg leg, SyntheticOrder order) {
        return leg.wouldOvershoot(order);
    }

    @Override
    public boolean awaitsOutsideClose(PortfolioLeg leg) {
        return leg.isClosedFromOutside();
    }

    @Override
    public boolean retriesReduction(PortfolioLeg leg) {
        final Target target = leg.target();
        final boolean isClosing = target.isClosingOut() || target.value() == 0;
        return target.isManual() || (isClosing && !rules.areSuspended(leg.shard(), leg.strategyId()));
    }

    @Override
    public boolean isUrgent(PortfolioLeg leg) {
        return leg.target().isClosingOut() || leg.target().isManual();
    }
}
