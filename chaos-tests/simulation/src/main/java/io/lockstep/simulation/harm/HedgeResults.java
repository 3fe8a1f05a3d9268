package io.lockstep.simulation.harm;

import io.lockstep.simulation.world.TradedMarket;
import java.util.HashMap;
import java.util.Map;

/** What failed hedges have cost in one world, and the longest time for which an imbalance had no alert. */
public final class HedgeResults {
    private final Map<Owner, VenueFills.Fill> lastSlices = new HashMap<>();
    private long failedHedges;
    private long costUnits;
    private long longestUnreportedNs;

    void onSlice(Owner leg, VenueFills.Fill fill) {
        lastSlices.put(leg, fill);
    }

    /** The cost is that of the round trip, with both fees. */
    void onTradedBack(Owner leg, TradedMarket market, int side, VenueFills.Fill fill, boolean isBalanced) {
        final VenueFills.Fill slice = lastSlices.getOrDefault(leg, fill);
        costUnits += side * market.valueOfUnits(fill.priceTicks() - slice.priceTicks(), fill.units())
                + fill.feeUnits()
                + slice.feeOf(fill.units());
        failedHedges += isBalanced ? 1 : 0;
    }

    void onUnreported(long durationNs) {
        longestUnreportedNs = Math.max(longestUnreportedNs, durationNs);
    }

    public Figures figures() {
        return new Figures(failedHedges, costUnits, longestUnreportedNs);
    }

    public record Figures(long failedHedges, long costUnits, long longestUnreportedNs) {}
}
