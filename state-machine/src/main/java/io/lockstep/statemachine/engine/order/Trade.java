package io.lockstep.statemachine.engine.order;

/** A change of a shard's position that the ledger has booked, and that has no owner yet. The object is reused. */
public final class Trade {
    long priceTicks;
    long unitsBefore;
    long costBefore;
    long realisedUnits;
    long feeUnits;
    long thirdAssetFeeUnits;
    int feeAssetId;
    boolean isLate;

    public long priceTicks() {
        return priceTicks;
    }

    /** The shard's position before the trade. */
    public long unitsBefore() {
        return unitsBefore;
    }

    /** In the settlement asset; 0 for a fee in a third asset. */
    public long feeUnits() {
        return feeUnits;
    }

    /** The positions' part of a fee in a third asset, in that asset. */
    public long thirdAssetFeeUnits() {
        return thirdAssetFeeUnits;
    }

    public int feeAssetId() {
        return feeAssetId;
    }

    /** Whether it was reported after a trade that follows it at the venue. */
    public boolean isLate() {
        return isLate;
    }

    public long costBefore() {
        return costBefore;
    }

    /** Before fees. */
    public long realisedUnits() {
        return realisedUnits;
    }
}
