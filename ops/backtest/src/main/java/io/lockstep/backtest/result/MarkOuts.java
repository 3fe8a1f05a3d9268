package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.Fill;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/** Mark-outs: the PnL of maker fills against the mid price some seconds later, before fees. A falling mark-out shows adverse selection. */
public final class MarkOuts {
    /** The sums of one shard at one horizon. Amounts are in the reporting asset. */
    public record Row(int shardId, int seconds, long fills, double value, double gain) {
        private Row plus(Row other) {
            return new Row(shardId, seconds, fills + other.fills, value + other.value, gain + other.gain);
        }
    }

    private record Pending(Fill fill, double value) {}

    private record Horizon(int seconds, ArrayDeque<Pending> pending, Map<Integer, Row> byShard) {
        long dueNs() {
            return pending.isEmpty()
                    ? Long.MAX_VALUE
                    : pending.getFirst().fill().timeNs() + seconds * 1_000_000_000L;
        }
    }

    private final IntToDoubleFunction midTicks;
    private final List<Horizon> horizons = Stream.of(1, 10, 60)
            .map(seconds -> new Horizon(seconds, new ArrayDeque<>(), new TreeMap<>()))
            .toList();
    private long dueNs = Long.MAX_VALUE;
    private boolean hasCandles;

    /** @param midTicks the current mid price of a shard */
    MarkOuts(IntToDoubleFunction midTicks) {
        this.midTicks = midTicks;
    }

    /** The path within a candle is assumed, so it has no prices to measure. */
    public void onCandle() {
        hasCandles = true;
    }

    boolean hasCandles() {
        return hasCandles;
    }

    void onFill(Fill fill, double value) {
        if (fill.isMaker() && !hasCandles) {
            final Pending pending = new Pending(fill, value);
            horizons.forEach(horizon -> horizon.pending().add(pending));
            dueNs = Math.min(dueNs, horizons.getFirst().dueNs());
        }
    }

    /** To be called before a market event, while the books still have the earlier prices. */
    public void advance(long nowNs) {
        if (nowNs <= dueNs) {
            return;
        }
        dueNs = Long.MAX_VALUE;
        for (final Horizon horizon : horizons) {
            while (horizon.dueNs() < nowNs) {
                measure(horizon, horizon.pending().removeFirst());
            }
            dueNs = Math.min(dueNs, horizon.dueNs());
        }
    }

    private void measure(Horizon horizon, Pending pending) {
        final Fill fill = pending.fill();
        final double ticks = midTicks.applyAsDouble(fill.shardId());
        if (ticks > 0) {
            final double gain =
                    pending.value() * Long.signum(fill.lots()) * (ticks - fill.priceTicks()) / fill.priceTicks();
            horizon.byShard()
                    .merge(
                            fill.shardId(),
                            new Row(fill.shardId(), horizon.seconds(), 1, pending.value(), gain),
                            Row::plus);
        }
    }

    /** By shard and horizon, without the fills whose horizon lies beyond the data. */
    public List<Row> rows() {
        return horizons.stream()
                .flatMap(horizon -> horizon.byShard().values().stream())
                .sorted(Comparator.comparingInt(Row::shardId))
                .toList();
    }
}
