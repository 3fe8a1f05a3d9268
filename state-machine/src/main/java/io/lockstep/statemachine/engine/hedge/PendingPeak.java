package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;

/**
 * The highest PnL that one scope had if a leg's unresolved orders have not filled. The gain may be gone when their
 * outcome is reported, so a later review could not find it.
 */
final class PendingPeak {
    static final long NONE = Long.MIN_VALUE;

    private long peakUnits = NONE;

    /** The part of the peak that fills of {@link #openUnits} would remove. */
    private long gainUnits;

    private long openUnits;
    private long legUnits;

    /** Kept apart until the next review, because the leg may send its next order at once. */
    private long confirmedUnits = NONE;

    void offer(long newPeakUnits, long newGainUnits, long newOpenUnits, long newLegUnits) {
        if (newPeakUnits > peakUnits) {
            peakUnits = newPeakUnits;
            gainUnits = newGainUnits;
            openUnits = newOpenUnits;
            legUnits = newLegUnits;
        }
    }

    /**
     * Confirms the gain of the quantity that has ended without a fill. It does not wait for the leg's other orders,
     * because one may stay in doubt for long, and the fill of a replacement would meanwhile remove a real gain.
     */
    void resolve(long newLegUnits, long liveUnits) {
        if (peakUnits == NONE) {
            return;
        }
        final long unfilledUnits = Math.max(0, openUnits - Math.abs(newLegUnits - legUnits));
        final long restUnits = Math.min(unfilledUnits, liveUnits);
        peakUnits = Money.sum(peakUnits, -Money.multiplyDivide(gainUnits, openUnits - unfilledUnits, openUnits));
        gainUnits = Money.multiplyDivide(gainUnits, restUnits, openUnits);
        openUnits = restUnits;
        legUnits = newLegUnits;
        final long units = Money.sum(peakUnits, -gainUnits);
        if (restUnits < unfilledUnits && units > confirmedUnits) {
            confirmedUnits = units;
        }
        if (restUnits == 0) {
            peakUnits = NONE;
            legUnits = 0;
        }
    }

    long confirmedUnits() {
        return confirmedUnits;
    }

    void clearConfirmed() {
        confirmedUnits = NONE;
    }

    void visit(HedgeValues.Visitor visitor) {
        peakUnits = visitor.visit(peakUnits);
        if (peakUnits != NONE) {
            gainUnits = visitor.visit(gainUnits);
            openUnits = visitor.visit(openUnits);
            legUnits = visitor.visit(legUnits);
        }
        confirmedUnits = visitor.visit(confirmedUnits);
    }
}
