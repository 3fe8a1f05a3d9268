package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Valuation;

/**
 * Moves a day's start by the PnL that it lacked because a hedge's fill was not booked yet. It does not wait for a
 * review, because a position that the fill has closed may be released before then.
 */
public final class DayStartFills {
    private final RiskScopes scopes;
    private final Valuation valuation;

    public DayStartFills(RiskScopes scopes, Valuation valuation) {
        this.scopes = scopes;
        this.valuation = valuation;
    }

    /** Call it after {@link Hedges#onFill}, which may set the first basis. */
    public void onFill(SyntheticOrder order, long priceTicks, long lots) {
        final HedgedPosition position = order.shard().owners().hedge(order.ownerId());
        if (position == null || position.leg(order.shard()).sentPrices.isEmpty()) {
            return;
        }
        for (RiskScope scope : scopes.of(order.shard(), order.ownerId())) {
            final long startUnits =
                    Money.sum(scope.dayStartUnits(), takeUnits(scope, position, order, priceTicks, lots));
            if (startUnits != Money.OVERFLOW) {
                scope.restoreProfit(scope.day(), startUnits, scope.peakUnits());
            }
        }
    }

    /**
     * Only the move between the fill's price and the day's start counts, because the order may have filled after a part
     * of the move, or after the day started. It counts at most as much as the move since one of the leg's orders was sent.
     */
    private long takeUnits(RiskScope scope, HedgedPosition position, SyntheticOrder order, long priceTicks, long lots) {
        final HedgeLeg leg = position.leg(order.shard());
        final HedgeLeg partner = position.partner(leg);
        final PendingOrders pending = leg.pendingDayStarts[scope.kind().ordinal()];
        final long startTicks = pending.partnerTicks();
        final long openLots = pending.openUnits() / partner.unitsPerLot();
        pending.onFill(order, leg.unitsOf(lots));
        final long filledLots = openLots - pending.openUnits() / partner.unitsPerLot();
        if (filledLots == 0) {
            return 0;
        }
        final long fillTicks = leg.sentPrices.fillTicks(leg, partner, order.side(), priceTicks, startTicks);
        return partner.moveUnits(valuation, fillTicks, startTicks, filledLots);
    }
}
