package io.lockstep.firmrisk.budget;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.market.Venue;
import java.util.List;

/**
 * One firm-wide limit.
 *
 * @param venues as in {@link BudgetLine}
 * @param units in 10^-8 of the firm's currency
 */
public record FirmLimit(BudgetKind kind, String name, long venues, long units) {
    /** The sum over all cells stays within 63 bits. */
    public static final long MAX_UNITS = 2_000_000_000L * 100_000_000L;

    public static FirmLimit ofAsset(String asset, long units) {
        return new FirmLimit(BudgetKind.ASSET, asset, 0, units);
    }

    public static FirmLimit ofVenues(String name, List<Venue> venues, long units) {
        return new FirmLimit(
                BudgetKind.VENUE,
                name,
                venues.stream().mapToLong(BudgetLine::bit).reduce(0, (a, b) -> a | b),
                units);
    }

    public static FirmLimit ofDailyLoss(long units) {
        return new FirmLimit(BudgetKind.DAILY_LOSS, "daily-loss", 0, units);
    }

    BudgetLine line(long shareUnits, long unmanagedUnits, long priceUnits) {
        return new BudgetLine(kind, name, venues, shareUnits, unmanagedUnits, priceUnits, units);
    }

    boolean covers(Venue venue, String baseAsset) {
        return line(0, 0, 0).covers(venue, baseAsset);
    }

    /** Its share in a grant; 0 if the grant lacks it. */
    long shareIn(Grant grant) {
        for (final BudgetLine line : grant.lines()) {
            if (line.kind() == kind && line.name().equals(name) && line.venues() == venues) {
                return line.units();
            }
        }
        return 0;
    }

    /** The same share, reduced in proportion if the limit has been lowered since the grant. */
    long renewedShareIn(Grant grant) {
        for (final BudgetLine line : grant.lines()) {
            if (line.kind() == kind && line.name().equals(name) && line.limitUnits() > units) {
                return Money.multiplyDivide(shareIn(grant), units, line.limitUnits());
            }
        }
        return shareIn(grant);
    }
}
