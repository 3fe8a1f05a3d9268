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
            units = Money.sum(units, lossUnits(scope, each, each.first()));
            units = Money.sum(units, lossUnits(scope, each, each.second()));
        }
        return units == Money.OVERFLOW ? 0 : units;
    }

    private long lossUnits(RiskScope scope, HedgedPosition position, HedgeLeg leg) {
        return leg.sentPrices.isEmpty() || !counts(scope, leg)
                ? 0
                : Money.sum(lossUnits(position, leg, Side.BUY), lossUnits(position, leg, Side.SELL));
    }

    private long lossUnits(HedgedPosition position, HedgeLeg leg, Side side) {
        final HedgeLeg partner = position.partner(leg);
        final long lots = openUnits(position, leg, side) / partner.unitsPerLot();
        return Math.max(
                0, -partner.moveUnits(valuation, leg.sentPrices.worstTicks(side), partner.ticksAtBasis(), lots));
    }

    /** Records the orders whose fills {@link DayStartFills} must add to a scope's new day's start. */
    public void onDayStart(RiskScope scope) {
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            onDayStart(scope, each, each.first());
            onDayStart(scope, each, each.second());
        }
    }

    private void onDayStart(RiskScope scope, HedgedPosition position, HedgeLeg leg) {
        if (counts(scope, leg)) {
            final long buyUnits = openUnits(position, leg, Side.BUY);
            final long sellUnits = openUnits(position, leg, Side.SELL);
            final long units = leg.sentPrices.isEmpty() ? 0 : buyUnits > -sellUnits ? buyUnits : sellUnits;
            final PendingOrders pending = leg.pendingDayStarts[scope.kind().ordinal()];
            pending.set(units, leg.lastOrderId(), position.partner(leg).ticksAtBasis());
        }
    }

    /**
     * Returns the highest PnL of an earlier review that outcomes have since confirmed, or {@link Long#MIN_VALUE}.
     * Records this review in place of an earlier one if it can still become a higher peak.
     *
     * @param profitUnits the booked PnL
     * @param lossUnits the result of {@link #lossUnits(RiskScope)}
     */
    public long reviewPeak(RiskScope scope, long profitUnits, long lossUnits) {
        final int kind = scope.kind().ordinal();
        long jointBase = PendingPeak.NONE;
        long jointConfirmed = 0;
        long jointGain = 0;
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            for (HedgeLeg leg = each.first(); leg != null; leg = leg == each.first() ? each.second() : null) {
                if (counts(scope, leg)) {
                    jointBase = Math.max(jointBase, leg.jointPeaks[kind].baseUnits());
                    jointConfirmed = Money.sum(jointConfirmed, leg.jointPeaks[kind].confirmedUnits());
                    jointGain = Money.sum(jointGain, leg.jointPeaks[kind].gainUnits());
                }
            }
        }
        final long jointPeak = Money.sum(jointBase, jointConfirmed);
        final boolean isHighest = lossUnits > 0 && profitUnits > Money.sum(jointPeak, jointGain);
        final long baseUnits = Money.sum(profitUnits, -lossUnits);
        long peakUnits = jointPeak;
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            for (HedgeLeg leg = each.first(); leg != null; leg = leg == each.first() ? each.second() : null) {
                if (counts(scope, leg)) {
                    leg.jointPeaks[kind].rebase(jointPeak);
                    if (isHighest) {
                        record(leg.jointPeaks[kind], each, leg, baseUnits);
                    }
                    peakUnits = Math.max(peakUnits, reviewOwnPeak(scope, each, leg, baseUnits));
                }
            }
        }
        return peakUnits;
    }

    private long reviewOwnPeak(RiskScope scope, HedgedPosition position, HedgeLeg leg, long baseUnits) {
        final PendingPeak own = leg.ownPeaks[scope.kind().ordinal()];
        final long peakUnits = Money.sum(own.baseUnits(), own.confirmedUnits());
        own.rebase(peakUnits);
        final long gainUnits = lossUnits(scope, position, leg);
        if (gainUnits > 0 && Money.sum(baseUnits, gainUnits) > Money.sum(own.baseUnits(), own.gainUnits())) {
            record(own, position, leg, baseUnits);
        }
        return peakUnits;
    }

    private void record(PendingPeak peak, HedgedPosition position, HedgeLeg leg, long baseUnits) {
        final Side side =
                lossUnits(position, leg, Side.BUY) > lossUnits(position, leg, Side.SELL) ? Side.BUY : Side.SELL;
        peak.set(
                baseUnits,
                baseUnits == Money.OVERFLOW ? 0 : lossUnits(position, leg, side),
                leg,
                openUnits(position, leg, side),
                leg.sentPrices.worstTicks(side),
                position.partner(leg).ticksAtBasis());
    }

    private boolean counts(RiskScope scope, HedgeLeg leg) {
        return portfolio.counts(scope, leg.shard(), leg.ownerId());
    }

    /** Negative for sells. A hedge may have filled even if the other leg has since removed the imbalance. */
    private static long openUnits(HedgedPosition position, HedgeLeg leg, Side side) {
        final long balancingUnits = Math.min(-side.sign() * position.imbalanceUnits(), leg.liveUnits(side));
        return side.sign() * Math.max(balancingUnits, leg.liveHedgeUnits(side));
    }
}
