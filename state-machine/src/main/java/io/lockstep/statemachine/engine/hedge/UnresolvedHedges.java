package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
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

    /** The most that their fills would lower a scope's PnL; 0 at behaviour level 10. */
    public long lossUnits(RiskScope scope) {
        return sum(scope, -1);
    }

    /** The most that their fills would raise a scope's PnL; 0 at behaviour level 10. */
    public long gainUnits(RiskScope scope) {
        return sum(scope, 1);
    }

    /**
     * The highest PnL of an earlier review, on or after a day, that the outcome of an order has since confirmed;
     * {@link Long#MIN_VALUE} if there is none.
     */
    public long confirmedUnits(RiskScope scope, long fromDay) {
        long units = PendingPeak.NONE;
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            units = Math.max(units, confirmedUnits(scope, each.first(), fromDay));
            units = Math.max(units, confirmedUnits(scope, each.second(), fromDay));
        }
        return units;
    }

    private long confirmedUnits(RiskScope scope, HedgeLeg leg, long fromDay) {
        return portfolio.counts(scope, leg.shard(), leg.ownerId())
                ? leg.pendingPeaks[scope.kind().ordinal()].confirmedUnits(fromDay)
                : PendingPeak.NONE;
    }

    /** Drops the peaks that a review has counted, and keeps the gains that it could not count yet. */
    public void onReviewed(RiskScope scope, long today, long atOwnPrices, long lowestIfFilled) {
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            onReviewed(scope, each, each.first(), today, atOwnPrices, lowestIfFilled);
            onReviewed(scope, each, each.second(), today, atOwnPrices, lowestIfFilled);
        }
    }

    private void onReviewed(
            RiskScope scope, HedgedPosition position, HedgeLeg leg, long today, long atOwnPrices, long lowestIfFilled) {
        if (!portfolio.counts(scope, leg.shard(), position.ownerId())) {
            return;
        }
        final PendingPeak pending = leg.pendingPeaks[scope.kind().ordinal()];
        pending.clearConfirmed();
        final long gainUnits = -profitUnits(scope, position, leg);
        if (gainUnits > 0) {
            final long peakUnits = Math.min(atOwnPrices, Money.sum(lowestIfFilled, gainUnits));
            pending.offer(peakUnits, today, gainUnits, openUnits(position, leg), leg.units());
        }
    }

    private static Side balancingSide(HedgedPosition position) {
        return position.imbalanceUnits() > 0 ? Side.SELL : Side.BUY;
    }

    private static long openUnits(HedgedPosition position, HedgeLeg leg) {
        return Math.min(Math.abs(position.imbalanceUnits()), leg.liveUnits(balancingSide(position)));
    }

    /** Each order may have filled without the others, so gains and losses do not offset each other. */
    private long sum(RiskScope scope, int sign) {
        long units = 0;
        for (HedgedPosition each = hedges.first(); each != null; each = each.next) {
            units = Money.sum(units, Math.max(0, sign * profitUnits(scope, each, each.first())));
            units = Money.sum(units, Math.max(0, sign * profitUnits(scope, each, each.second())));
        }
        return units == Money.OVERFLOW ? 0 : units;
    }

    private long profitUnits(RiskScope scope, HedgedPosition position, HedgeLeg leg) {
        if (leg.partnerTicksWhenSent == 0 || !portfolio.counts(scope, leg.shard(), position.ownerId())) {
            return 0;
        }
        final HedgeLeg partner = position.partner(leg);
        final Instrument instrument = partner.shard().instrument();
        final long lots = openUnits(position, leg) / partner.unitsPerLot();
        final long nowUnits = instrument.notionalUnits(partner.ticksAtBasis(), lots);
        final long sentUnits = instrument.notionalUnits(leg.partnerTicksWhenSent, lots);
        if (partner.ticksAtBasis() == 0 || nowUnits == Money.OVERFLOW || sentUnits == Money.OVERFLOW) {
            return 0;
        }
        final long units = valuation.inReporting(instrument.settleAssetId(), nowUnits - sentUnits, true);
        return units == Money.OVERFLOW ? 0 : balancingSide(position).sign() * units;
    }
}
