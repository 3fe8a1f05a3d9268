package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Money;

/**
 * How one wallet or position compares with the venue.
 *
 * <p>Venues round differently from the ledger, so each booking adds a small <em>rounding allowance</em> to the wallets that it
 * changes. A difference within the allowance is booked as rounding. An unused allowance lasts for one more comparison, and
 * after that only {@link #MAX_CARRIED_UNITS} of it remain, so it cannot grow until it hides a real difference.
 */
public final class Comparison {
    /** In place of a tolerance: none is set for this asset. */
    public static final long NO_TOLERANCE = -1;

    /** Covers the rounding of an entry price, which shows only when the position is closed. */
    private static final long MAX_CARRIED_UNITS = 1_000;

    /** Far from where a sum of allowances and a tolerance overflows. */
    static final long MAX_UNITS = 1L << 60;

    private long toleranceUnits = NO_TOLERANCE;
    private long recentAllowanceUnits;
    private long carriedAllowanceUnits;
    private long differenceUnits;
    private boolean isDifferenceExact;
    private int failedSamples;

    Comparison() {}

    void allow(long units) {
        recentAllowanceUnits = Math.min(MAX_UNITS, recentAllowanceUnits + units);
    }

    long allowanceUnits() {
        return recentAllowanceUnits + carriedAllowanceUnits;
    }

    void useAllowance(long units) {
        carriedAllowanceUnits = Math.max(
                0, recentAllowanceUnits + Math.min(carriedAllowanceUnits, MAX_CARRIED_UNITS) - Math.abs(units));
        recentAllowanceUnits = 0;
    }

    void setDifference(long units, boolean isExact) {
        differenceUnits = units;
        isDifferenceExact = units != 0 && isExact;
    }

    /** A correction reduces the last known difference. */
    void corrected(long units) {
        final long left = Money.add(differenceUnits, -units);
        if (differenceUnits != 0 && left != Money.OVERFLOW) {
            setDifference(left, isDifferenceExact);
        }
    }

    /**
     * Of a position: a fill was booked after a later one. The average cost then differs from the venue's, and so does realised
     * PnL until the position is closed. The position's tolerance holds a bound for that, which applies to its wallet.
     */
    void addCostUncertainty(long fillValueUnits) {
        toleranceUnits = Math.min(MAX_UNITS, Math.max(0, toleranceUnits) + 2 * Math.min(MAX_UNITS, fillValueUnits));
    }

    void setFailedSamples(int count) {
        failedSamples = count;
    }

    void setToleranceUnits(long units) {
        toleranceUnits = units;
    }

    /** The one set for this asset, or {@link #NO_TOLERANCE}. */
    public long toleranceUnits() {
        return toleranceUnits;
    }

    /** Added since the last comparison that agreed. */
    public long recentAllowanceUnits() {
        return recentAllowanceUnits;
    }

    public long carriedAllowanceUnits() {
        return carriedAllowanceUnits;
    }

    /** Venue less ledger at the last comparison, less later corrections. */
    public long differenceUnits() {
        return differenceUnits;
    }

    /** False where the account was trading during the comparison. */
    public boolean isDifferenceExact() {
        return isDifferenceExact;
    }

    /** Consecutive samples with this holding in them that did not match the ledger. */
    public int failedSamples() {
        return failedSamples;
    }

    /** Whether a snapshot can leave it out. */
    public boolean isInitial() {
        return toleranceUnits == NO_TOLERANCE && allowanceUnits() == 0 && differenceUnits == 0 && failedSamples == 0;
    }

    public void restore(long tolerance, long recent, long carried, long difference, boolean isExact, int failed) {
        toleranceUnits = tolerance;
        recentAllowanceUnits = recent;
        carriedAllowanceUnits = carried;
        setDifference(difference, isExact);
        failedSamples = failed;
    }

    /** Whether there is a difference, and only rounding separates it from this amount. */
    public boolean isNear(long units) {
        final long gapUnits = Money.add(differenceUnits, -units);
        return differenceUnits != 0 && gapUnits != Money.OVERFLOW && Math.abs(gapUnits) <= allowanceUnits();
    }
}
