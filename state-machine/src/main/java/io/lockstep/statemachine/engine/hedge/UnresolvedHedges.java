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
        final Side side = position.imbalanceUnits() > 0 ? Side.SELL : Side.BUY;
        final long lots = Math.min(Math.abs(position.imbalanceUnits()), leg.liveUnits(side)) / partner.unitsPerLot();
        final long nowUnits = instrument.notionalUnits(partner.ticksAtBasis(), lots);
        final long sentUnits = instrument.notionalUnits(leg.partnerTicksWhenSent, lots);
        if (partner.ticksAtBasis() == 0 || nowUnits == Money.OVERFLOW || sentUnits == Money.OVERFLOW) {
            return 0;
        }
        final long units = valuation.inReporting(instrument.settleAssetId(), nowUnits - sentUnits, true);
        return units == Money.OVERFLOW ? 0 : side.sign() * units;
    }
}
