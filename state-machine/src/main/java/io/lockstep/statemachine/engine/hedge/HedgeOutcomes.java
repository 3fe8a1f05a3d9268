package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;

/** Records what has become of a hedged position's orders. */
final class HedgeOutcomes {
    private static final long MAX_RETRY_FACTOR = 16;

    private HedgeOutcomes() {}

    static void onOrder(HedgedPosition position, SyntheticOrder order, long nowNs) {
        final boolean wasWithdrawn =
                order.goal() == SyntheticOrder.Goal.CANCEL && order.attempt().state() == OrderState.CANCELLED;
        if (order.hedgeRole() != HedgeRole.NONE && order.isEnded() && order.filledLots() == 0 && !wasWithdrawn) {
            final HedgeLeg leg = position.leg(order.shard());
            onFailure(position, leg, rejection(order), nowNs);
            if (leg.failures == 1 && order.hedgeRole() == HedgeRole.HEDGE && order.state() == OrderState.REJECTED) {
                leg.retryAtNs = nowNs; // a fresh price may be all that it needs
            }
        }
    }

    /**
     * The engine checks each attempt, and cancels the order if a check fails, such as the order rate after a reprice.
     * NONE if the venue or the gateway ended the order: the reason of a requested cancellation is not why it failed.
     */
    private static RejectReason rejection(SyntheticOrder order) {
        return order.state() == OrderState.CANCELLED && order.goal() != SyntheticOrder.Goal.CANCEL
                ? order.reason()
                : RejectReason.NONE;
    }

    /** Settles the quantity that has ended without a fill, and keeps the other leg's price for a new attempt. */
    static void trackUnresolved(HedgedPosition position, SyntheticOrder order) {
        final HedgeLeg leg = position.leg(order.shard());
        for (int i = 0; i < leg.ownPeaks.length; i++) {
            leg.jointPeaks[i].resolve(leg);
            leg.ownPeaks[i].resolve(leg);
            leg.pendingDayStarts[i].resolve(leg);
        }
        final boolean isNew = order.attempt().state() == OrderState.PENDING
                && order.goal() == SyntheticOrder.Goal.FILL
                && HedgeLeg.isImmediate(order, order.side());
        if (!position.hasPhase() || leg.liveUnits(Side.BUY) + leg.liveUnits(Side.SELL) == 0) {
            leg.sentPrices.clear();
        } else if (isNew || leg.sentPrices.isEmpty()) {
            leg.sentPrices.add(position.partner(leg).ticksAtBasis());
        }
    }

    /** Call it before the attempt counts the fill. */
    private static void settlePeaks(HedgedPosition position, SyntheticOrder order, long priceTicks, long lots) {
        final HedgeLeg leg = position.leg(order.shard());
        if (leg.sentPrices.isEmpty()) {
            return;
        }
        final long worstTicks = leg.sentPrices.worstTicks(order.side());
        final long ticks = leg.sentPrices.fillTicks(leg, position.partner(leg), order.side(), priceTicks, worstTicks);
        for (int i = 0; i < leg.ownPeaks.length; i++) {
            leg.jointPeaks[i].onFill(leg, order, leg.unitsOf(lots), ticks);
            leg.ownPeaks[i].onFill(leg, order, leg.unitsOf(lots), ticks);
        }
    }

    static void onFailure(HedgedPosition position, HedgeLeg leg, RejectReason rejection, long nowNs) {
        leg.rejection = position.hasPhase() ? rejection : RejectReason.NONE;
        final long retryNs = Math.min(position.get(HedgeSetting.RETRY_NS), Long.MAX_VALUE / 4 / MAX_RETRY_FACTOR);
        leg.retryAtNs = nowNs + retryNs * Math.clamp(leg.failures, 1, MAX_RETRY_FACTOR);
        leg.failures++;
    }

    static void onFill(HedgedPosition position, SyntheticOrder order, long priceTicks, long lots, long nowNs) {
        final HedgeLeg leg = position.leg(order.shard());
        settlePeaks(position, order, priceTicks, lots);
        position.assignedNs = 0;
        if (order.hedgeRole() != HedgeRole.NONE || isHedgedOrder(position, order)) {
            leg.knownUnits = leg.units();
            leg.clearFailures();
            final long filledNs = order.shard().accounts().lastFillNs();
            position.fillAgeNs = filledNs == 0 ? 0 : Math.max(0, nowNs - filledNs);
            if (leg == position.first() && order.side().sign() * leg.units() > 0) {
                position.hasFollowed = false;
            }
        }
        if (order.hedgeRole() == HedgeRole.HEDGE && leg == position.second() && position.referenceTicks > 0) {
            final Instrument instrument = order.shard().instrument();
            final long valueUnits = instrument.notionalUnits(priceTicks, lots);
            position.slippageUnits +=
                    order.side().sign() * (valueUnits - instrument.notionalUnits(position.referenceTicks, lots));
            position.hedgedValueUnits = Money.sum(position.hedgedValueUnits, valueUnits);
        }
    }

    /** Whether it is one of the owner's own orders whose fills it wants hedged. */
    static boolean isHedgedOrder(HedgedPosition position, SyntheticOrder order) {
        return position.hedgesFills
                && order.shard() == position.first().shard()
                && order.strategyId() == position.ownerId()
                && order.hedgeRole() == HedgeRole.NONE
                && !order.role().isExit()
                && !order.isBackstop()
                && !(position.hasPhase() && isOperatorClose(position.first(), order));
    }

    /** A portfolio sends the operator's close as its own order. */
    private static boolean isOperatorClose(HedgeLeg leg, SyntheticOrder order) {
        final PortfolioLeg owner = leg.portfolioLeg();
        return owner != null && owner.target().isManual() && owner.target().orderId() == order.orderId();
    }
}
