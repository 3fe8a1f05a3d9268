package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.LegPrice;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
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

    static void onOrder(HedgedPosition position, HedgeLeg leg) {
        if (!position.hasPhase() || liveUnits(leg, Side.BUY) + liveUnits(leg, Side.SELL) == 0) {
            leg.partnerTicksWhenSent = 0;
        } else if (leg.partnerTicksWhenSent == 0) {
            leg.partnerTicksWhenSent = ticks(partner(position, leg));
        }
    }

    /** The most that their fills would lower a scope's PnL; 0 at behaviour level 10. */
    public long lossUnits(RiskScope scope) {
        return sum(scope, -1);
    }

    /** The most that their fills would raise a scope's PnL; 0 at behaviour level 10. */
    public long gainUnits(RiskScope scope) {
        return sum(scope, 1);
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
        final HedgeLeg partner = partner(position, leg);
        final Instrument instrument = partner.shard().instrument();
        final Side side = position.imbalanceUnits() > 0 ? Side.SELL : Side.BUY;
        final long lots = Math.min(Math.abs(position.imbalanceUnits()), liveUnits(leg, side)) / partner.unitsPerLot();
        final long nowUnits = instrument.notionalUnits(ticks(partner), lots);
        final long sentUnits = instrument.notionalUnits(leg.partnerTicksWhenSent, lots);
        if (ticks(partner) == 0 || nowUnits == Money.OVERFLOW || sentUnits == Money.OVERFLOW) {
            return 0;
        }
        final long units = valuation.inReporting(instrument.settleAssetId(), nowUnits - sentUnits, true);
        return units == Money.OVERFLOW ? 0 : side.sign() * units;
    }

    /** Unlike {@link HedgeLeg#inFlightUnits}, it leaves out an order that waits for a retry, which cannot fill. */
    private static long liveUnits(HedgeLeg leg, Side side) {
        long lots = 0;
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            if (order.side() == side && order.terms().isImmediate() && !order.isBackstop()) {
                lots += order.attempt().liveLots();
            }
        }
        return leg.unitsOf(lots);
    }

    private static HedgeLeg partner(HedgedPosition position, HedgeLeg leg) {
        return leg == position.first() ? position.second() : position.first();
    }

    private static long ticks(HedgeLeg leg) {
        final LegPrice price = leg.shard().book().leg();
        return price == null ? 0 : price.ticksAtBasis();
    }
}
