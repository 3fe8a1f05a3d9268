package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** The position that a shard's recovered fills, whose orders are not in the log, have left without a known owner. */
public final class UnownedPosition {
    /** Snapshots store the ordinal. */
    public enum Extent {
        NONE,
        /** The part that no portfolio strategy holds. */
        SHARED_PART,
        /** Every part, because one owner's fill may have offset the position of another. */
        ALL_PARTS
    }

    private Extent extent = Extent.NONE;
    private long priceTicks;
    private long units;
    private long feeUnits;

    public Extent extent() {
        return extent;
    }

    /** The average price of the recovered fills that opened the shared part. */
    public long priceTicks() {
        return priceTicks;
    }

    /** The quantity that those fills have opened, and that has not been assigned. Not negative. */
    public long units() {
        return units;
    }

    /** The fees of that quantity, valued in the settlement asset. */
    public long feeUnits() {
        return feeUnits;
    }

    public void setEntry(long newUnits, long newFeeUnits) {
        units = newUnits;
        feeUnits = newFeeUnits;
    }

    /** Removes a quantity, and returns its fees. */
    public long take(long takenUnits) {
        final long part = Math.min(units, takenUnits);
        final long fees = part == 0 ? 0 : Money.multiplyDivide(feeUnits, part, units);
        setEntry(units - part, feeUnits - fees);
        return fees;
    }

    public void set(Extent newExtent, long newPriceTicks) {
        extent = newExtent;
        priceTicks = newPriceTicks;
    }

    /** While it exists, the shard's strategies may only close their positions. */
    public boolean exists() {
        return extent != Extent.NONE;
    }

    public boolean includes(int ownerId) {
        return extent == Extent.ALL_PARTS || (exists() && ownerId == SyntheticOrder.NO_STRATEGY);
    }

    /** To be called before the fill is attributed to any owner. */
    public void add(Shard shard, long sharedBefore, long fillUnits, long fillTicks, long fillFeeUnits) {
        final ShardOwners owners = shard.owners();
        final boolean isAmbiguous =
                (owners.count() > 1 && !owners.areFlat()) || (owners.count() > 0 && sharedBefore != 0 && !exists());
        final long shared = owners.sharedLots(shard);
        if (!exists() || Long.signum(shared) != Long.signum(sharedBefore)) {
            priceTicks = fillTicks;
            setEntry(Math.abs(fillUnits), fillFeeUnits);
        } else if (Math.abs(shared) > Math.abs(sharedBefore)) {
            setEntry(units + Math.abs(fillUnits), feeUnits + fillFeeUnits);
            priceTicks += Money.multiplyDivide(fillTicks - priceTicks, Math.abs(fillUnits), units);
        } else {
            take(Math.abs(fillUnits));
        }
        if (extent != Extent.ALL_PARTS) {
            extent = isAmbiguous ? Extent.ALL_PARTS : Extent.SHARED_PART;
        }
    }

    public void clearIfClosed(Shard shard) {
        if (exists()
                && Math.abs(shard.owners().sharedLots(shard)) < OrderSizes.stepLots(shard)
                && (extent == Extent.SHARED_PART || shard.owners().areFlat())) {
            clear();
        }
    }

    public void clear() {
        set(Extent.NONE, 0);
        setEntry(0, 0);
    }
}
