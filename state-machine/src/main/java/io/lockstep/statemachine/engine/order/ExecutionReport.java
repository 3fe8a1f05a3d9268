package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Money;

/** What an ExecutionReport input says; a view that is good during the call only. */
public interface ExecutionReport {
    /** The venue code of a fill whose price or quantity is finer than the instrument's ticks or lots. */
    int UNREPRESENTABLE = 1_000;

    /** A lot has 10 to the power of this many parts. */
    int FRACTION_DIGITS = 12;

    long PARTS_PER_LOT = 1_000_000_000_000L;

    /** The value of {@link #ownerId} if the client order id names no owner. */
    int UNKNOWN_OWNER = -1;

    /** The owner that the client order id names. */
    default int ownerId() {
        return UNKNOWN_OWNER;
    }

    int shardId();

    /** The reporter's lease. */
    long epoch();

    /** 0: an order that is none of ours. */
    long orderId();

    int attempt();

    ExecutionKind kind();

    /** Of a fill. */
    Side side();

    /** Of a fill. */
    Liquidity liquidity();

    /** 0 is not known. */
    long venueOrderId();

    /** Of a fill. */
    long tradeId();

    /** Of a fill. */
    long priceTicks();

    /** Of a fill: its own, not cumulative. */
    long quantityLots();

    /** The parts of a lot that a fill has beyond {@link #quantityLots}; only with {@link #UNREPRESENTABLE}. */
    default long lotFraction() {
        return 0;
    }

    /** {@link #lotFraction} in the ledger's units; 0 unless that is exact and less than a lot. */
    default long fractionUnits(long unitsPerLot) {
        final long parts = lotFraction();
        if (parts <= 0 || parts >= PARTS_PER_LOT) {
            return 0;
        }
        final long units = Money.multiplyDivide(parts, unitsPerLot, PARTS_PER_LOT);
        return units * PARTS_PER_LOT == parts * unitsPerLot ? units : 0; // both products wrap alike
    }

    /** Of a fill; negative is a rebate. */
    long feeUnits();

    /** Of a fill: when it happened, by the venue's clock. */
    long venueTimeNs();

    /** Of a fill, the name of the fee's asset, its first eight bytes; 0 is the settlement asset. */
    long feeAssetHead();

    /** And the last four. */
    int feeAssetTail();

    /** Of a fill. */
    FillOrigin fillOrigin();

    /** Of a rejection; 0 is none. */
    int venueCode();
}
