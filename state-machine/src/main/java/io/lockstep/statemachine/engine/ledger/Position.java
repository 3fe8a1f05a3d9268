package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;

/**
 * A shard's position and PnL, read from its ledger accounts. The average price is {@code costUnits / units}; storing the cost avoids
 * rounding errors.
 */
public class Position {
    private final LedgerAccount quantity;
    private final LedgerAccount cost;
    private final LedgerAccount realised;
    private final LedgerAccount fees;
    private final LedgerAccount funding;
    private final long unitsPerLot;
    private long lots;

    Position(
            LedgerAccount quantity,
            LedgerAccount cost,
            LedgerAccount realised,
            LedgerAccount fees,
            LedgerAccount funding,
            long unitsPerLot) {
        this.quantity = quantity;
        this.cost = cost;
        this.realised = realised;
        this.fees = fees;
        this.funding = funding;
        this.unitsPerLot = unitsPerLot;
        refresh();
    }

    /** For a view of one owner's part. */
    protected Position(Position whole) {
        this(whole.quantity, whole.cost, whole.realised, whole.fees, whole.funding, whole.unitsPerLot);
    }

    /** To be called when its accounts have changed. */
    public final void refresh() {
        lots = Money.divide(-quantity.balanceUnits, unitsPerLot);
    }

    /** Whole lots; negative if short. A fraction that a fee in the base asset leaves is not counted. */
    public long lots() {
        return lots;
    }

    /** The exact position in 10^-8 of the base asset, or for inverse contracts of the quote asset. */
    public long units() {
        return -quantity.balanceUnits;
    }

    /** What the open position cost, in the settlement asset; long is positive, but negative where inverse. */
    public long costUnits() {
        return cost.balanceUnits;
    }

    /** Realised PnL before fees and funding, in the settlement asset. */
    public long realisedUnits() {
        return -realised.balanceUnits;
    }

    /** Fees paid, valued in the settlement asset; negative for a rebate. */
    public long feesUnits() {
        return fees.balanceUnits;
    }

    /** Funding received; negative if paid. */
    public long fundingUnits() {
        return -funding.balanceUnits;
    }

    /** Unrealised PnL at a price, before fees; {@link Money#OVERFLOW} if it overflows. */
    public long unrealisedUnits(Instrument instrument, long priceTicks) {
        final long value = instrument.valueUnits(priceTicks, units());
        return value == Money.OVERFLOW ? Money.OVERFLOW : Money.add(value, -costUnits());
    }
}
