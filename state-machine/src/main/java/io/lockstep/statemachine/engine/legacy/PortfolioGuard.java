package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;

/**
 * Keeps an operator's stops, targets and entries with exits from reducing a portfolio's position. They execute unattended, so they are
 * checked at submission, before each attempt, and after each trade. Plain orders and closes may reduce any position.
 */
final class PortfolioGuard {
    private final SyntheticOrders orders;
    private final OrderLists lists;
    private final OrderWorker worker;
    private final RiskScopes scopes;
    private final Levels levels;

    PortfolioGuard(SyntheticOrders orders, OrderWorker worker, RiskScopes scopes, Levels levels, OrderLists lists) {
        this.lists = lists;
        this.orders = orders;
        this.worker = worker;
        this.scopes = scopes;
        this.levels = levels;
    }

    /** Checks a new list. A stop that is only too large is accepted, and limited when it triggers. */
    RejectReason check(ListKind kind, Proposal[] legs) {
        for (int i = 0; i < (kind == ListKind.OCO ? kind.legs() : 1); i++) {
            final Proposal leg = legs[i];
            final boolean isLimitedLater = leg.terms().type().isTriggered() && !hasExits(kind, legs);
            if (isGuarded(kind, legs, i)
                    && maxLots(leg.shard(), leg.terms(), 0) < (isLimitedLater ? 1 : leg.quantityLots())) {
                return RejectReason.OPPOSITE_POSITION;
            }
        }
        return RejectReason.NONE;
    }

    /** Marks the order of a list's leg. One from an earlier behaviour level has no mark, and still applies to the whole shard. */
    void bind(SyntheticOrder order, Proposal[] legs, int leg) {
        order.restoreClosesShareOnly(isGuarded(order.listKind(), legs, leg));
    }

    private boolean isGuarded(ListKind kind, Proposal[] legs, int leg) {
        return legs[leg].strategyId() == SyntheticOrder.NO_STRATEGY
                && (legs[leg].terms().type().isTriggered() || kind == ListKind.OCO || hasExits(kind, legs))
                && levels.has(Behaviour.PROTECTED_POSITIONS);
    }

    private static boolean hasExits(ListKind kind, Proposal[] legs) {
        return kind == ListKind.BRACKET
                || (kind == ListKind.OTO
                        && legs[1].terms().type().isTriggered()
                        && legs[1].shard() == legs[0].shard()
                        && legs[1].side() != legs[0].side());
    }

    /** Whether an exit belongs to the part of the position that no portfolio owns. */
    static boolean isOfShare(SyntheticOrder order) {
        return Brackets.isExit(order)
                || (order.closesShareOnly()
                        && !order.isEntry()
                        && (order.terms().isReduceOnly()
                                || (order.shard()
                                                        .owners()
                                                        .portfolioLots(
                                                                order.terms().side())
                                                > 0
                                        && walletLots(order.shard(), order.terms()) == 0)));
    }

    private long maxLots(SyntheticOrder order) {
        return maxLots(order.shard(), order.terms(), Displacement.closesShare(order) ? order.reservedLots() : 0);
    }

    /** The largest quantity that leaves the portfolios' positions unchanged. A stop or close displaces other exits; the rest yield to them. */
    private long maxLots(Shard shard, OrderTerms terms, long reservedLots) {
        if (shard.owners().portfolioLots(terms.side()) == 0) {
            return Long.MAX_VALUE;
        }
        final long step = OrderSizes.stepLots(shard);
        final boolean displaces =
                terms.type().isTriggered() || (terms.type() == OrderType.MARKET && terms.isReduceOnly());
        final long othersLots = displaces ? 0 : lists.displacement.closingShareLots(shard, terms.side()) - reservedLots;
        return Math.max(
                        0,
                        -terms.side().sign() * shard.owners().sharedLots(shard) + walletLots(shard, terms) - othersLots)
                / step
                * step;
    }

    /** The wallet's coins outside the position, which a spot sale may include unless it is reduce-only. */
    private static long walletLots(Shard shard, OrderTerms terms) {
        return terms.isReduceOnly()
                        || terms.side() == Side.BUY
                        || !shard.instrument().kind().isSpot()
                ? 0
                : Math.max(
                        0,
                        shard.accounts().heldUnits() / shard.instrument().unitsPerLot()
                                - shard.position().lots());
    }

    /** Limits an order before an attempt. Returns whether it has ended, because only portfolios hold what it would close. */
    boolean cancels(SyntheticOrder order) {
        final long lots = order.closesShareOnly() ? maxLots(order) : Long.MAX_VALUE;
        if (lots == 0) {
            worker.cancel(order, RejectReason.OPPOSITE_POSITION);
        } else if (lots < order.leavesLots()) {
            OrderEdits.setQuantityLots(order, order.filledLots() + lots);
        }
        return lots == 0;
    }

    /** Cancels the entries that a portfolio's position now opposes. One that fills first opens its own position, with its stop. */
    void onTrade(Shard shard) {
        if (shard.owners().end() == 0
                || scopes.get(Scope.STRATEGY, SyntheticOrder.NO_STRATEGY).openOrders() == 0) {
            return;
        }
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final boolean isOpposed = order.shard() == shard
                    && order.closesShareOnly()
                    && order.isEntry()
                    && !order.terms().isImmediate()
                    && order.goal() != SyntheticOrder.Goal.CANCEL
                    && order.leavesLots() > maxLots(order);
            if (isOpposed) {
                worker.cancel(order, RejectReason.OPPOSITE_POSITION);
            }
            order = isOpposed ? orders.firstOpen() : orders.after(order);
        }
    }
}
