package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/**
 * A scope's PnL at an earlier review, and the gain that one leg adds to it if its unresolved orders have not filled.
 * The gain may be gone when their outcome is reported, so a later review could not find it.
 */
final class PendingPeak {
    static final long NONE = Long.MIN_VALUE;

    private final PendingOrders orders = new PendingOrders();

    /** The PnL that holds whatever the outcomes are; NONE if no review is recorded. */
    private long baseUnits = NONE;

    /** The gain that outcomes have confirmed since the last review, which moves it to {@link #baseUnits}. */
    private long confirmedUnits;

    /** The gain of the quantity that is still unresolved. */
    private long gainUnits;

    /** The other leg's price from which the gain is measured. */
    private long sentTicks;

    void set(long newBaseUnits, long newGainUnits, HedgeLeg leg, long openUnits, long fromTicks, long toTicks) {
        orders.set(openUnits, leg.lastOrderId(), toTicks);
        gainUnits = newGainUnits;
        sentTicks = fromTicks;
        rebase(newBaseUnits);
    }

    /** Call it once a review has counted {@link #confirmedUnits}. */
    void rebase(long newBaseUnits) {
        baseUnits = newBaseUnits;
        confirmedUnits = 0;
        if (gainUnits == 0) {
            orders.set(0, 0, 0);
            baseUnits = NONE;
            sentTicks = 0;
        }
    }

    /**
     * Removes the gain that the fill has offset. The move up to {@code fillTicks} came before the order, so that part is
     * confirmed, unless the fill may belong to a quantity that the review did not record.
     */
    void onFill(HedgeLeg leg, SyntheticOrder order, long units, long fillTicks) {
        if (gainUnits == 0) {
            return;
        }
        final long openUnits = orders.openUnits();
        final boolean isRecorded = orders.liveUnits(leg) == Math.abs(openUnits);
        final long moveTicks = Math.abs(orders.partnerTicks() - sentTicks);
        orders.onFill(order, units);
        final long takenUnits = takeGain(openUnits);
        if (isRecorded) {
            final long earlierTicks = Math.clamp(Long.signum(openUnits) * (sentTicks - fillTicks), 0, moveTicks);
            confirmedUnits += Money.multiplyDivide(takenUnits, earlierTicks, moveTicks);
        }
    }

    /**
     * Confirms the gain of the quantity that has ended without a fill. It does not wait for the leg's other orders,
     * because one may stay in doubt for long.
     */
    void resolve(HedgeLeg leg) {
        if (gainUnits != 0) {
            final long openUnits = orders.openUnits();
            orders.resolve(leg);
            confirmedUnits += takeGain(openUnits);
        }
    }

    private long takeGain(long earlierOpenUnits) {
        final long units = Money.multiplyDivide(
                gainUnits, Math.abs(earlierOpenUnits - orders.openUnits()), Math.abs(earlierOpenUnits));
        gainUnits -= units;
        return units;
    }

    long baseUnits() {
        return baseUnits;
    }

    long confirmedUnits() {
        return confirmedUnits;
    }

    long gainUnits() {
        return gainUnits;
    }

    void visit(HedgeValues.Visitor visitor) {
        baseUnits = visitor.visit(baseUnits);
        if (baseUnits != NONE) {
            confirmedUnits = visitor.visit(confirmedUnits);
            gainUnits = visitor.visit(gainUnits);
            sentTicks = visitor.visit(sentTicks);
            orders.visit(visitor);
        }
    }
}
