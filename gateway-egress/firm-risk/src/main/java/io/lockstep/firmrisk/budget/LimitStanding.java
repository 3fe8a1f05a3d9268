package io.lockstep.firmrisk.budget;

import io.lockstep.codecs.Decimals;
import io.lockstep.statemachine.engine.Money;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where all cells stand against one limit, at one moment. */
final class LimitStanding {
    private final long[] unmanaged;
    private final List<Allocation.Claim> claims = new ArrayList<>();
    private final long available;
    private boolean isKnown = true;

    /** @param index of the limit in the cells' views */
    LimitStanding(FirmLimit limit, int index, List<CellRecord> cells, Predicate<CellRecord> isReachable) {
        unmanaged = new long[cells.size()];
        final Function<Holding, Prices.@Nullable Price> prices = holding -> price(cells, holding);
        for (int i = 0; i < unmanaged.length; i++) {
            final CellRecord cell = cells.get(i);
            final long used = cell.view().usedUnits[index];
            final Allocation.Claim claim = new Allocation.Claim(
                    isReachable.test(cell),
                    cell.view().isInterested[index],
                    Math.clamp(used, 0, FirmLimit.MAX_UNITS),
                    Math.min(cell.grantedUnits(limit), FirmLimit.MAX_UNITS));
            double beyond = cell.value(limit, VenueHoldings::unmanaged, prices);
            if (!claim.isReachable()) { // the venue still shows what happens to the cell's accounts
                beyond = Math.max(beyond, cell.value(limit, VenueHoldings::reported, prices) - claim.reserved());
            }
            isKnown &= used != Money.OVERFLOW && !Double.isNaN(beyond);
            unmanaged[i] = Math.min((long) Math.ceil(beyond), FirmLimit.MAX_UNITS);
            claims.add(claim);
        }
        available = Math.max(0, limit.units() - LongStream.of(unmanaged).sum());
    }

    /** From the first cell that has one. */
    static Prices.@Nullable Price price(List<CellRecord> cells, Holding holding) {
        return cells.stream()
                .flatMap(cell -> Stream.ofNullable(cell.view().prices.of(holding)))
                .min(Comparator.comparing(price -> Double.isNaN(price.value())))
                .orElse(null);
    }

    /** False while a price is missing. */
    boolean isKnown() {
        return isKnown;
    }

    long[] divide() {
        return Allocation.divide(available, claims);
    }

    long unmanagedUnits(int cell) {
        return unmanaged[cell];
    }

    FirmStatus.Limit status(FirmLimit limit) {
        return new FirmStatus.Limit(
                limit.kind().name(),
                limit.name(),
                text(limit.units()),
                text(LongStream.of(unmanaged).sum()),
                text(claims.stream().mapToLong(Allocation.Claim::used).sum()),
                text(claims.stream().mapToLong(Allocation.Claim::granted).sum()));
    }

    private static String text(long units) {
        return Decimals.plain(units, -8);
    }
}
