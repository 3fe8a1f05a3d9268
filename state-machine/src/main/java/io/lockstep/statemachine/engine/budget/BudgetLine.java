package io.lockstep.statemachine.engine.budget;

import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.Venue;

/**
 * The cell's share of one firm-wide limit. Amounts are in the reporting asset.
 *
 * @param name the base asset, or a label for the venues
 * @param venues one {@link #bit} for each
 * @param unmanagedUnits what the cell's accounts hold at the venues beyond its positions
 * @param priceUnits the value of one of the asset; 0 if it is unknown
 * @param limitUnits the firm's limit
 */
public record BudgetLine(
        BudgetKind kind, String name, long venues, long units, long unmanagedUnits, long priceUnits, long limitUnits) {
    /** Sums of a few such amounts do not overflow. */
    public static final long MAX_UNITS = 1L << 60;

    public static long bit(Venue venue) {
        return 2L << venue.ordinal();
    }

    /** Whether exposure in this asset at this venue counts towards the line. */
    public boolean covers(Venue venue, String baseAsset) {
        return kind == BudgetKind.ASSET
                ? name.equals(baseAsset)
                : kind == BudgetKind.VENUE && (venues & bit(venue)) != 0;
    }

    public boolean covers(Instrument instrument) {
        return covers(instrument.venue(), instrument.baseAsset());
    }

    boolean isValid() {
        return isAmount(units) && isAmount(unmanagedUnits) && isAmount(priceUnits) && isAmount(limitUnits);
    }

    private static boolean isAmount(long value) {
        return value >= 0 && value <= MAX_UNITS;
    }
}
