package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds trailing stops that the assumed price path favours, because it has no pullbacks between a candle's extremes. */
final class TightTrailingStops {
    private final double[] rangeSums;
    private final long[] candleCounts;
    private final double[] minDistances;

    TightTrailingStops(int instruments) {
        rangeSums = new double[instruments];
        candleCounts = new long[instruments];
        minDistances = new double[instruments];
        Arrays.fill(minDistances, Double.POSITIVE_INFINITY);
    }

    void addCandle(TickCandle candle) {
        rangeSums[candle.instrumentId()] += (double) candle.high() / candle.low() - 1;
        candleCounts[candle.instrumentId()]++;
    }

    void addStops(SyntheticOrders orders) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.terms().type() == OrderType.TRAILING_STOP) {
                final int id = order.shard().instrument().instrumentId();
                minDistances[id] =
                        Math.min(minDistances[id], (double) order.terms().trailingPpm() / Money.PPM);
            }
        }
    }

    /** Describes the instrument that is affected most. */
    Optional<String> warning() {
        return IntStream.range(0, minDistances.length)
                .filter(id -> minDistances[id] < meanRange(id))
                .boxed()
                .min(Comparator.comparingDouble(id -> minDistances[id] / meanRange(id)))
                .map(id -> String.format(
                        Locale.ROOT,
                        "the trailing stop of %.2f%% is tighter than an average candle of %.2f%%, so it exits near each"
                                + " extreme, and the profit is overstated: add shorter candles to --source",
                        100 * minDistances[id],
                        100 * meanRange(id)));
    }

    private double meanRange(int id) {
        return rangeSums[id] / Math.max(1, candleCounts[id]);
    }
}
