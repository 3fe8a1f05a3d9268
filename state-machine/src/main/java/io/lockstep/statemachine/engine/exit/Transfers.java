package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;

/**
 * Rule 2: hands a change of the net position to its owners. The ledger's booking has put it into the suspense account, where any
 * rest stays. Units are signed.
 */
final class Transfers {
    private long priceTicks;
    private long restUnits;
    private long restFeeUnits;

    void begin(long units, long ticks) {
        restUnits = units;
        priceTicks = ticks;
        restFeeUnits = 0;
    }

    /** Each owner then pays a part of this fee, in proportion to its quantity. */
    void shareFee(long feeUnits) {
        restFeeUnits = feeUnits;
    }

    /** Removes a quantity from the rest, and returns its part of the fee. */
    private long take(long units) {
        final long feeUnits = restFeeUnits == 0 || Math.abs(units) >= Math.abs(restUnits)
                ? restFeeUnits
                : Money.multiplyDivide(restFeeUnits, Math.abs(units), Math.abs(restUnits));
        restUnits -= units;
        restFeeUnits -= feeUnits;
        return feeUnits;
    }

    /** The part of the change that no owner has yet. */
    long restUnits() {
        return restUnits;
    }

    /** An owner's position without that part. */
    long heldUnits(Shard shard, int ownerId) {
        return shard.owners().units(ownerId) - (ownerId >= Owner.ANY ? restUnits : 0);
    }

    /** The operator's trades close the suspense account before they open a position. */
    void give(Shard shard, int ownerId, long units, long feeUnits) {
        final Owner owner = shard.owners().get(ownerId);
        long ownUnits = units;
        if (owner.id() == Owner.OPERATOR) {
            final long beyondUnits =
                    units - Owner.closingPart(units, owner.position().units());
            ownUnits -= Owner.closingPart(beyondUnits, shard.owners().suspenseUnits() - restUnits);
        }
        final long ownFeeUnits = feeUnits + take(units);
        if (ownUnits != 0 || ownFeeUnits != 0) {
            book(shard, owner, priceTicks, ownUnits, ownFeeUnits);
        }
    }

    /** The sign of an owner's trade with this position; 0 for a remainder. */
    static int tradeSide(Shard shard, Owner owner, long units) {
        final PortfolioLeg leg = owner.leg();
        return leg != null ? leg.trade().side() : sideInSteps(shard, units);
    }

    /** The same, but a quantity below the minimum order counts too, because it may be the first fill of a trade. */
    static int heldSide(Shard shard, Owner owner, long units) {
        final int side = tradeSide(shard, owner, units);
        return side == 0 && shard.owners().completeExits() ? sideInSteps(shard, units) : side;
    }

    private static int sideInSteps(Shard shard, long units) {
        return Long.signum(OrderSizes.toStep(shard, units / shard.instrument().unitsPerLot()));
    }

    /** To be called before a change of an owner's position, and followed by {@link TradeEnds#afterTransfer}. */
    static void markIfReduced(Shard shard, Owner owner, long units) {
        final int side = heldSide(shard, owner, owner.position().units());
        if (side * Long.signum(units) < 0) {
            owner.markReduced(side);
        }
    }

    private static void book(Shard shard, Owner owner, long ticks, long units, long feeUnits) {
        markIfReduced(shard, owner, units);
        final PortfolioLeg leg = owner.leg();
        final long lotsBefore = leg == null ? 0 : leg.lots();
        owner.book(ticks, units, feeUnits);
        if (leg != null) {
            leg.dropPassedReduction(lotsBefore);
        }
    }

    void reduce(Shard shard, int ownerId, long feeUnits) {
        give(shard, ownerId, Owner.closingPart(restUnits, heldUnits(shard, ownerId)), feeUnits);
    }

    void reduceSuspense(Shard shard) {
        take(Owner.closingPart(restUnits, shard.owners().suspenseUnits() - restUnits));
    }

    /** Reduces the operator's position, then those of the strategies, and last what is already being closed. */
    void reduceAll(Shard shard) {
        final Side side = restUnits < 0 ? Side.SELL : Side.BUY;
        for (Owner owner = shard.owners().operator(); owner != null && restUnits != 0; owner = owner.next()) {
            final long heldUnits = -side.sign() * heldUnits(shard, owner.id());
            if (heldUnits > 0) {
                final long closingUnits = Claims.ownInFlightLots(shard, owner.id(), side)
                        * shard.instrument().unitsPerLot();
                give(shard, owner.id(), side.sign() * Math.clamp(heldUnits - closingUnits, 0, Math.abs(restUnits)), 0);
            }
        }
        for (Owner owner = shard.owners().operator(); owner != null && restUnits != 0; owner = owner.next()) {
            reduce(shard, owner.id(), 0);
        }
    }

    /** Closes the long positions against the short ones, without a trade. */
    void cross(Shard shard, long ticks) {
        long longUnits = Math.min(Holdings.grossUnits(shard, Side.SELL), Holdings.grossUnits(shard, Side.BUY));
        long shortUnits = longUnits;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final long units = Math.clamp(shard.owners().units(owner.id()), -shortUnits, longUnits);
            longUnits -= Math.max(0, units);
            shortUnits -= Math.max(0, -units);
            if (units != 0) {
                book(
                        shard,
                        owner,
                        ticks,
                        Owner.closingPart(-units, owner.position().units()),
                        0);
            }
        }
    }

    /** Forgets what was recorded about positions that are now flat. */
    static void finish(Shard shard) {
        shard.lostStops().onTrade(shard);
        shard.owners().unowned().clearIfClosed(shard);
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.backstopCancelledNs() != 0 && Holdings.isFlat(shard, owner.id())) {
                owner.setBackstopCancelledNs(0);
            }
        }
    }

    /** The price of a change without a trade: the mid price, or else the average entry price. */
    static long valuationTicks(Shard shard) {
        final long midTicks = shard.book().twiceMidTicks() / 2;
        return midTicks > 0 ? midTicks : entryTicks(shard);
    }

    static long entryTicks(Shard shard) {
        return averageTicks(
                shard, shard.position().costUnits(), shard.position().units());
    }

    static long averageTicks(Shard shard, long costUnits, long units) {
        return costUnits == 0 || units == 0
                ? 1
                : Math.max(1, shard.instrument().ticksOf(Math.abs(costUnits), Math.abs(units)));
    }
}
