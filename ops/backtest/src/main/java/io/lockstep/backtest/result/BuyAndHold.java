package io.lockstep.backtest.result;

import java.util.Arrays;
import java.util.List;

/** The benchmark: equal parts of the capital buy each instrument at its first mid price of the test and hold it. */
final class BuyAndHold {
    private final Valuation valuation;
    private final int[] shardIds;
    private final double[] firstPrices;
    private final double[] returns;
    private final Series line = new Series();

    BuyAndHold(Valuation valuation, List<Integer> shardIds) {
        this.valuation = valuation;
        this.shardIds = shardIds.stream().mapToInt(id -> id).sorted().toArray();
        firstPrices = new double[this.shardIds.length];
        returns = new double[this.shardIds.length];
    }

    /** The share of an instrument that has no price yet stays in cash. */
    void sample(long timeNs, long capitalUnits) {
        double sum = 0;
        for (int i = 0; i < shardIds.length; i++) {
            final double price = valuation.convertedMid(shardIds[i]);
            if (price > 0) {
                firstPrices[i] = firstPrices[i] == 0 ? price : firstPrices[i];
                returns[i] = price / firstPrices[i] - 1;
            }
            sum += returns[i];
        }
        line.add(timeNs, sum / shardIds.length * capitalUnits);
    }

    double returnOf(int shardId) {
        return returns[Arrays.binarySearch(shardIds, shardId)];
    }

    /** PnL over time. */
    Series line() {
        return line;
    }
}
