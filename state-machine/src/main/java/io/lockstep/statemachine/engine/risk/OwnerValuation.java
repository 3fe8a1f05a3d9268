package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.LegPrice;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.Owner;

/** One owner's part of a shard's exposure and PnL, in the reporting asset. The operator has what the strategies leave. */
record OwnerValuation(Valuation valuation) {
    /** The signed value of the position after the owner's working orders on a side, and some lots more, have filled. */
    long exposureWith(Shard shard, int ownerId, Side side, long moreLots, boolean atAnyAge) {
        final long heldLots = ownerId == Owner.ANY
                ? shard.position().lots()
                : shard.owners().units(ownerId) / shard.instrument().unitsPerLot();
        return valuation.exposure(
                shard, heldLots + side.sign() * (shard.owners().workingLots(ownerId, side) + moreLots), atAnyAge);
    }

    /** Realised and unrealised, after fees and funding, since the log began. {@link Owner#ANY} has the shard's. */
    long profit(Shard shard, int ownerId, boolean atAnyAge) {
        long profit = ownerId >= Owner.ANY ? valuation.profit(shard, atAnyAge) : 0;
        for (Owner owner = shard.owners().operator().next();
                owner != null && ownerId != Owner.ANY;
                owner = owner.next()) {
            if (ownerId == Owner.OPERATOR) {
                profit = Money.sum(profit, -profit(shard, owner, atAnyAge));
            } else if (ownerId == owner.id()) {
                return profit(shard, owner, atAnyAge);
            }
        }
        return profit;
    }

    /**
     * How much higher an owner's PnL on a hedged leg is at the confirmed basis than at the leg's own price. Unhedged
     * positions in the same shard keep their own price, because a wrong basis would shift their day's start for good.
     */
    long basisCorrection(Shard shard, int ownerId) {
        final LegPrice leg = shard.book().leg();
        final long units = leg == null ? 0 : hedgedUnits(shard, ownerId);
        if (leg == null || units == 0) {
            return 0;
        }
        final Instrument instrument = shard.instrument();
        final long ownValue = instrument.valueUnits(valuation.ticks(shard.book(), true), units);
        return valuation.inReporting(
                instrument.settleAssetId(),
                Money.sum(instrument.valueUnits(leg.ticksAtBasis(), units), -ownValue),
                true);
    }

    private static long hedgedUnits(Shard shard, int ownerId) {
        long units = 0;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.hedge() != null && (ownerId == Owner.ANY || ownerId == owner.id())) {
                units += shard.owners().units(owner.id());
            }
        }
        return units;
    }

    private long profit(Shard shard, Owner owner, boolean atAnyAge) {
        final OwnPosition position = owner.position();
        long units = owner.realisedUnits();
        if (position.units() != 0) {
            final long ticks = valuation.ticks(shard.book(), atAnyAge);
            units = ticks == 0
                    ? Money.OVERFLOW
                    : Money.sum(units, Money.sum(position.valueUnits(ticks), -position.costUnits()));
        }
        return valuation.inReporting(shard.instrument().settleAssetId(), units, atAnyAge);
    }
}
