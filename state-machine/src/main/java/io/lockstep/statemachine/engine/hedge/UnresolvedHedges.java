package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Valuation;

/**
 * Values the immediate orders that would remove an imbalance, and whose outcome the venue has not reported. If such an
 * order has filled, it has offset the other leg's move since it was sent. The move is measured on that other leg,
 * because a market order has no price, and the order's exchange may send no prices either.
 */
public final class UnresolvedHedges {
    private final Hedges hedges;
    private final Portfolio portfolio;
    private final Valuation valuation;

    public UnresolvedHedges(Hedges hedges, Portfolio portfolio, Valuation valuation) {
        this.hedges = hedges;
        this.portfolio = portfolio;
        this.valuation = valuation;
    }

    /**
     * The most that their fills would lower a scope's PnL; 0 at behaviour level 10. Each order may have filled without
     * the others, so gains do not offset losses.
     */
    public long lossUnits(RiskScope scope) {
        long units = 0;
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            units = Money.sum(units, Math.max(0, -profitUnits(scope, each, each.first())));
            units = Money.sum(units, Math.max(0, -profitUnits(scope, each, each.second())));
        }
        return units == Money.OVERFLOW ? 0 : units;
    }

    /** Records the orders whose fills {@link DayStartFills} must add to a scope's new day's start. */
    public void onDayStart(RiskScope scope) {
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            onDayStart(scope, each, each.first());
            onDayStart(scope, each, each.second());
        }
    }

    private void onDayStart(RiskScope scope, HedgedPosition position, HedgeLeg leg) {
        if (portfolio.counts(scope, leg.shard(), position.ownerId())) {
            final long units = leg.partnerTicksWhenSent == 0 ? 0 : signedOpenUnits(position, leg);
            final PendingDayStart pending = leg.pendingDayStarts[scope.kind().ordinal()];
            pending.set(units, leg.lastOrderId(), position.partner(leg).ticksAtBasis());
        }
    }

    /**
     * The highest PnL of an earlier review that the outcome of an order has since confirmed; {@link Long#MIN_VALUE} if
     * there is none.
     */
    public long confirmedUnits(RiskScope scope) {
        long units = PendingPeak.NONE;
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            units = Math.max(units, confirmedUnits(scope, each.first()));
            units = Math.max(units, confirmedUnits(scope, each.second()));
        }
        return units;
    }

    private long confirmedUnits(RiskScope scope, HedgeLeg leg) {
        return portfolio.counts(scope, leg.shard(), leg.ownerId())
                ? leg.pendingPeaks[scope.kind().ordinal()].confirmedUnits()
                : PendingPeak.NONE;
    }

    /** Drops the peaks that a review has counted, and keeps the gains that it could not count yet. */
    public void onReviewed(RiskScope scope, long atOwnPrices, long lowestIfFilled) {
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            onReviewed(scope, each, each.first(), atOwnPrices, lowestIfFilled);
            onReviewed(scope, each, each.second(), atOwnPrices, lowestIfFilled);
        }
    }

    private void onReviewed(
            RiskScope scope, HedgedPosition position, HedgeLeg leg, long atOwnPrices, long lowestIfFilled) {
        if (!portfolio.counts(scope, leg.shard(), position.ownerId())) {
            return;
        }
        final PendingPeak pending = leg.pendingPeaks[scope.kind().ordinal()];
        pending.clearConfirmed();
        final long gainUnits = -profitUnits(scope, position, leg);
        if (gainUnits > 0) {
            final long peakUnits = Math.min(atOwnPrices, Money.sum(lowestIfFilled, gainUnits));
            pending.offer(peakUnits, gainUnits, openUnits(position, leg), leg.units());
        }
    }

    private static Side balancingSide(HedgedPosition position) {
        return position.imbalanceUnits() > 0 ? Side.SELL : Side.BUY;
    }

    private static long openUnits(HedgedPosition position, HedgeLeg leg) {
        return Math.min(Math.abs(position.imbalanceUnits()), leg.liveUnits(balancingSide(position)));
    }

    private static long signedOpenUnits(HedgedPosition position, HedgeLeg leg) {
        return balancingSide(position).sign() * openUnits(position, leg);
    }

    private long profitUnits(RiskScope scope, HedgedPosition position, HedgeLeg leg) {
        if (leg.partnerTicksWhenSent == 0 || !portfolio.counts(scope, leg.shard(), position.ownerId())) {
            return 0;
        }
        final HedgeLeg partner = position.partner(leg);
        final long lots = signedOpenUnits(position, leg) / partner.unitsPerLot();
        return partner.moveUnits(valuation, leg.partnerTicksWhenSent, partner.ticksAtBasis(), lots);
    }
}
