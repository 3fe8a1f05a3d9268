package io.lockstep.firmrisk.budget;

import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.Grant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The service's record of one cell: its latest view, the grants that may still arrive there, and its accounts at the venues. */
final class CellRecord {
    private static final double ONE = 1e8;

    final String name;
    final SortedMap<Integer, VenueHoldings> accounts = new TreeMap<>();

    /** Sent after the latest view's grant. Any one of them can still be applied. */
    private final List<Grant> unobserved = new ArrayList<>();

    private @Nullable CellView view;
    private long advancedNs;
    private long renewedNs;

    CellRecord(String name, List<Integer> accountIds, long nowNs) {
        this.name = name;
        accountIds.forEach(id -> accounts.put(id, new VenueHoldings(nowNs)));
    }

    /** @param reachableNs how long a cell counts as reachable after its log has advanced */
    void onView(CellView newView, long nowNs, long reachableNs) {
        // A later view with a lower serial comes from a restored log, and counts.
        if (view != null && newView.timeNs <= view.timeNs) {
            return;
        }
        if (view == null || newView.serial != view.serial) {
            unobserved.clear();
            renewedNs = nowNs;
        } else if (!isReachable(nowNs, reachableNs)) {
            renewedNs = nowNs; // no renewal was possible during the outage
        }
        view = newView;
        advancedNs = nowNs;
        accounts.forEach((id, holdings) -> holdings.compare(id, newView));
    }

    boolean isObserved() {
        return view != null;
    }

    CellView view() {
        return Objects.requireNonNull(view);
    }

    boolean isReachable(long nowNs, long reachableNs) {
        return view != null && nowNs - advancedNs < reachableNs;
    }

    /** When a new grant was last observed. */
    long renewedNs() {
        return renewedNs;
    }

    void onSent(Grant grant) {
        if (unobserved.stream().noneMatch(earlier -> isSame(earlier, grant))) {
            unobserved.add(grant);
        }
    }

    private static boolean isSame(Grant one, Grant other) {
        return Arrays.equals(one.accountIds(), other.accountIds())
                && Arrays.equals(one.lines(), other.lines(), Comparator.comparingLong(BudgetLine::units));
    }

    /** The highest share that is in force, or may still come into force. */
    long grantedUnits(FirmLimit limit) {
        return grants().mapToLong(limit::shareIn).max().orElse(0);
    }

    boolean mayTrade(int accountId) {
        return view().leasedAccounts.contains(accountId) || grants().anyMatch(grant -> grant.includes(accountId));
    }

    private Stream<Grant> grants() {
        return Stream.concat(Stream.of(view().grant), unobserved.stream());
    }

    /** The gross value of some of its accounts' holdings under a limit, in 10^-8; NaN if a price is still missing. */
    double value(
            FirmLimit limit,
            Function<VenueHoldings, Map<Holding, Double>> part,
            Function<Holding, Prices.@Nullable Price> prices) {
        double sum = 0;
        for (final VenueHoldings account : accounts.values()) {
            for (final Map.Entry<Holding, Double> each : part.apply(account).entrySet()) {
                final Prices.Price price = prices.apply(each.getKey());
                if (price != null && limit.covers(each.getKey().venue(), price.baseAsset())) {
                    sum += Math.abs(each.getValue()) * price.value() * ONE;
                }
            }
        }
        return sum;
    }
}
