package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Rules 2 and 5: the one place that derives an order's role and owner from its terms. */
final class Roles {
    /** A spot stop for the bought quantity exceeds the position by the purchase's fee, which is at most 1%. */
    private static final long FEE_DIVISOR = 100;

    private Roles() {}

    /** Whether the orders after the first of a list protect its fills. */
    static boolean protects(ListKind kind, Side entrySide, OrderTerms child) {
        return kind == ListKind.BRACKET
                || (kind == ListKind.OTO && child.type().isTriggered() && child.side() != entrySide);
    }

    static OrderRole ofExit(OrderTerms terms) {
        return terms.type().isStop()
                ? OrderRole.STOP
                : terms.type() == OrderType.MARKET ? OrderRole.CLOSE : OrderRole.TARGET;
    }

    /** Whether an order cannot open a position, whatever its quantity. */
    static boolean mustReduce(Shard shard, int senderId, OrderTerms terms) {
        return terms.isReduceOnly()
                || !shard.positionSide().permits(terms.side().sign())
                || (Holdings.isSpotSale(shard, terms.side()) && shard.owners().find(senderId) != null);
    }

    /** A market or limit order. One that must reduce and does not fit stays an entry, and is rejected. */
    static void setPlain(Shard shard, int senderId, OrderTerms terms, boolean isHeld) {
        final boolean mustReduce = mustReduce(shard, senderId, terms);
        final int entrantId = senderId == Owner.OPERATOR ? Owner.ANY : senderId;
        if (mustReduce || ExitRules.isUrgent(terms)) {
            final int ownerId = reducedOwner(shard, senderId, terms);
            if (isHeld
                    ? mustReduce
                    : terms.quantityLots() <= Claims.freeLots(shard, ownerId, terms.side())
                            && !Room.mustDisplace(shard, ownerId, terms)) {
                terms.purpose().set(OrderRole.REDUCTION, isHeld ? entrantId : ownerId, 0);
                return;
            }
        }
        terms.purpose().set(OrderRole.ENTRY, entrantId, 0);
    }

    /** An operator reduces the own position if that is large enough, except with the orders of {@code close --shard}. */
    static int reducedOwner(Shard shard, int senderId, OrderTerms terms) {
        if (senderId != Owner.OPERATOR) {
            return senderId;
        }
        final long lots = terms.quantityLots();
        final boolean closesShard = ExitRules.isOperatorReduction(senderId, terms)
                && lots <= Holdings.exactLots(shard, Owner.ANY, terms.side());
        return closesShard || lots > Holdings.exactLots(shard, senderId, terms.side()) ? Owner.ANY : senderId;
    }

    /** The exit of a bracket or OTO. An OTO's stop is a stop entry if its first order turns out to open nothing. */
    static void setChild(Shard shard, int senderId, OrderTerms terms) {
        final boolean isExit = mustReduce(shard, senderId, terms) || Holdings.isSpotSale(shard, terms.side());
        terms.purpose().set(isExit ? ofExit(terms) : OrderRole.CONDITIONAL_ENTRY, senderId, 0);
    }

    /** An order with a trigger, or the limit order of an OCO. */
    static void setConditional(StrategyRegistry strategies, Shard shard, int senderId, OrderTerms terms, long lots) {
        final Side side = terms.side();
        final boolean mustReduce =
                mustReduce(shard, senderId, terms) || shard.owners().find(senderId) != null;
        final int managedId = senderId == Owner.OPERATOR ? managedOwner(strategies, shard) : senderId;
        final int ownerId = Holdings.lots(shard, managedId, side) >= (mustReduce ? 1 : lots) ? managedId : senderId;
        final long heldLots = Holdings.lots(shard, ownerId, side);
        final long extraLots = mustReduce ? 0 : extraLots(shard, ownerId, side, lots, heldLots);
        final boolean awaitsPurchase =
                !mustReduce && Holdings.isSpotSale(shard, side) && Claims.enteringLots(shard, ownerId, side) > 0;
        if (heldLots == 0 && extraLots > 0 && !Holdings.isSpotSale(shard, side)) {
            terms.purpose().set(OrderRole.CONDITIONAL_ENTRY, ownerId, 0);
        } else if (heldLots + extraLots == 0 && !terms.type().isTriggered() && !awaitsPurchase) {
            terms.purpose().set(OrderRole.ENTRY, ownerId, 0);
        } else {
            terms.purpose().set(ofExit(terms), ownerId, extraLots);
        }
    }

    /** A manual spot exit is divided as if it were placed again. For other orders, a change applies to an existing entry or wallet part. */
    static void resize(SyntheticOrder order, long quantityLots) {
        final Shard shard = order.shard();
        final long extraLots = order.purpose().extraLots();
        final boolean mayCoverWallet = order.isArmed()
                && order.ownerId() == Owner.OPERATOR
                && (order.listKind() == ListKind.SINGLE || order.listKind() == ListKind.OCO)
                && Holdings.isSpotSale(shard, order.side())
                && !order.terms().isReduceOnly();
        if (mayCoverWallet && quantityLots != order.wantedLots()) {
            final long lots = quantityLots - order.filledLots();
            order.purpose().setExtraLots(extraLots(shard, Owner.OPERATOR, order.side(), lots, Holdings.lots(order)));
            order.purpose().setHasPosition(Holdings.lots(order) > 0);
        } else if (extraLots > 0) {
            order.purpose().setExtraLots(Math.max(0, extraLots + quantityLots - order.wantedLots()));
        }
    }

    private static long extraLots(Shard shard, int ownerId, Side side, long lots, long heldLots) {
        if (Holdings.isSpotSale(shard, side)) {
            final long beyondLots = lots - heldLots - Claims.enteringLots(shard, ownerId, side);
            return beyondLots <= Math.max(0, lots / FEE_DIVISOR)
                    ? 0
                    : Holdings.toStep(shard, Holdings.unownedLots(shard, beyondLots));
        }
        return isOpposed(shard, ownerId, side) ? 0 : Math.max(0, lots - heldLots);
    }

    /** Whether a manual order would trade against a portfolio's position. */
    static boolean isOpposed(Shard shard, int ownerId, Side side) {
        return ownerId == Owner.OPERATOR && shard.owners().portfolioLots(side) > 0;
    }

    /** The owner that an operator means without naming one: the operator, or else the only tick strategy with a position. */
    static int managedOwner(StrategyRegistry strategies, Shard shard) {
        int foundId = Owner.OPERATOR;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            // A retired strategy, or a portfolio that has dropped the pair, keeps its remainder without a leg.
            final StrategySlot slot = strategies.find(owner.id());
            if ((slot == null || (slot.portfolio() == null && !slot.isRetired()))
                    && !Holdings.isFlat(shard, owner.id())) {
                if (owner.id() == Owner.OPERATOR || foundId != Owner.OPERATOR) {
                    return Owner.OPERATOR;
                }
                foundId = owner.id();
            }
        }
        return Claims.enteringLots(shard, Owner.OPERATOR, Holdings.closingSide(shard, foundId)) > 0
                ? Owner.OPERATOR
                : foundId;
    }
}
