package io.lockstep.archivetools.metrics;

import java.util.Arrays;
import java.util.List;

/** The benchmark: equal parts of the capital buy each instrument at its first mid price of the period and hold it. */
public final class BuyAndHold {
    private final Marks marks;
    private final int[] shardIds;
    private final double[] firstPrices;
    private final double[] returns;
    private final Series line = new Series();

    public BuyAndHold(Marks marks, List<Integer> shardIds) {
        this.marks = marks;
        this.shardIds = shardIds.stream().mapToInt(id -> id).sorted().toArray();
        firstPrices = new double[this.shardIds.length];
        returns = new double[this.shardIds.length];
    }

    /** The share of an instrument that has no price yet stays in cash. */
    public void sample(long timeNs, long capitalUnits) {
        double sum = 0;
        for (int i = 0; i < shardIds.length; i++) {
            final double price = marks.convertedMid(shardIds[i]);
            if (price > 0) {
                firstPrices[i] = firstPrices[i] == 0 ? price : firstPrices[i];
                returns[i] = price / firstPrices[i] - 1;
            }
            sum += returns[i];
        }
        line.add(timeNs, sum / Math.max(1, shardIds.length) * capitalUnits);
    }

    /** 0 for a shard that was defined later. */
    public double returnOf(int shardId) {
        final int index = Arrays.binarySearch(shardIds, shardId);
        return index < 0 ? 0 : returns[index];
    }

    /** PnL over time. */
    public Series line() {
        return line;
    }
}
