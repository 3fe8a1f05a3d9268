package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;

/** One owner's part of a shard's position, booked at average cost like the ledger. Amounts are in 10^-8 of an asset. */
public final class OwnPosition {
    private static final int UNITS = 0;
    private static final int COST = 1;
    private static final int REALISED = 2;
    static final int FIELDS = 3;

    private final Shard shard;
    private final long[] state;
    private long bookedFeesUnits;

    OwnPosition(Shard shard, StateBlocks blocks) {
        this(shard, blocks.declare("the position on shard " + shard.shardId(), FIELDS));
    }

    OwnPosition(Shard shard, long[] state) {
        this.shard = shard;
        this.state = state;
    }

    void set(long units, long costUnits, long realisedUnits) {
        state[UNITS] = units;
        state[COST] = costUnits;
        state[REALISED] = realisedUnits;
    }

    /** Moves the quantity with its cost. The realised PnL stays. */
    void moveTo(OwnPosition other) {
        other.set(other.units() + units(), other.costUnits() + costUnits(), other.realisedUnits());
        set(0, 0, realisedUnits());
    }

    /** @param units the change of the position, after any fee in the base asset */
    void book(long priceTicks, long units, long feeUnits) {
        final Instrument instrument = shard.instrument();
        final long held = state[UNITS];
        long realised = 0;
        if (Long.signum(held) * Long.signum(units) < 0) {
            final long closed = Math.min(Math.abs(held), Math.abs(units));
            realised = instrument.valueUnits(priceTicks, Long.signum(held) * closed)
                    - Money.multiplyDivide(state[COST], closed, Math.abs(held));
        }
        state[UNITS] += units;
        state[COST] += instrument.valueUnits(priceTicks, units) + realised;
        state[REALISED] += realised - feeUnits;
        countFees(feeUnits);
    }

    void countFees(long feeUnits) {
        bookedFeesUnits += feeUnits;
    }

    void bookFunding(long amountUnits) {
        state[REALISED] += amountUnits;
    }

    /** Exact, in the base asset; negative if short. */
    public long units() {
        return state[UNITS];
    }

    public long costUnits() {
        return state[COST];
    }

    /** After fees and funding. */
    public long realisedUnits() {
        return state[REALISED];
    }

    /** The fees in {@link #realisedUnits} since this object was created. Reports use its changes; it is not part of the state. */
    public long bookedFeesUnits() {
        return bookedFeesUnits;
    }

    /** Signed. Without a price, the position is valued at its cost. */
    public long valueUnits(long priceTicks) {
        return priceTicks == 0 || units() == 0
                ? costUnits()
                : shard.instrument().valueUnits(priceTicks, units());
    }
}
