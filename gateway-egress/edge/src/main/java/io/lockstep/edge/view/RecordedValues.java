package io.lockstep.edge.view;

import io.lockstep.edge.model.RecordedSeries;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.Table;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/** The values that strategies record with {@code because}, for charts. Queries must run between two log entries. */
public final class RecordedValues implements SignalTrace {
    private static final int MAX_SERIES = 2_048;
    private static final int MAX_NAMES = 12;
    private static final int MAX_POINTS = 512;

    /** Keeps the last value of each second. */
    private static final class Series {
        private final long[] seconds = new long[MAX_POINTS];
        private final double[] values = new double[MAX_POINTS];
        private int size;

        void add(long second, double value) {
            if (size > 0 && seconds[size - 1] == second) {
                size--;
            } else if (size == MAX_POINTS) {
                thinOlderHalf();
            }
            seconds[size] = second;
            values[size++] = value;
        }

        private void thinOlderHalf() {
            size = 0;
            for (int i = 1; i < MAX_POINTS; i += i < MAX_POINTS / 2 ? 2 : 1) {
                seconds[size] = seconds[i];
                values[size++] = values[i];
            }
        }

        Row row(String name) {
            return new Row(name, Arrays.copyOf(seconds, size), Arrays.copyOf(values, size));
        }

        RecordedSeries describe(String name) {
            return new RecordedSeries(
                    name,
                    IntStream.range(0, size)
                            .mapToObj(i -> new RecordedSeries.Point(seconds[i] * 1_000, values[i]))
                            .toList());
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Row(String name, long[] seconds, double[] values) {}

    private final EngineState state;
    private final Long2ObjectHashMap<Map<String, Series>> byStrategyAndShard = new Long2ObjectHashMap<>();
    private final LongHashSet unsaved = new LongHashSet();
    private int count;

    RecordedValues(EngineState state) {
        this.state = state;
    }

    /** A strategy's values for one shard, followed by those for its whole portfolio. */
    public List<RecordedSeries> of(int strategyId, int shardId) {
        return Stream.of(shardId, Shard.NONE)
                .flatMap(id -> named(strategyId, id).entrySet().stream())
                .map(each -> each.getValue().describe(each.getKey()))
                .toList();
    }

    private Map<String, Series> named(int strategyId, int shardId) {
        return byStrategyAndShard.computeIfAbsent(
                Hashing.compoundKey(strategyId, shardId), (long _) -> new LinkedHashMap<>());
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        if (!Double.isFinite(value) || relation == Relation.AT_LEAST) {
            return; // AT_LEAST is the engine's count of warm-up bars
        }
        final Map<String, Series> named = named(strategyId, shardId);
        Series series = named.get(name);
        if (series == null && named.size() < MAX_NAMES && count < MAX_SERIES) {
            series = new Series();
            named.put(name, series);
            count++;
        }
        if (series != null) {
            series.add(TimeUnit.NANOSECONDS.toSeconds(state.clock().nowNs()), value);
            unsaved.add(Hashing.compoundKey(strategyId, shardId));
        }
    }

    /** Drops the series of retired shards and strategies, so that new ones have room. */
    void dropRetired() {
        byStrategyAndShard.keySet().removeIf(key -> {
            final StrategySlot slot = state.strategies().find((int) (key >>> Integer.SIZE));
            final Shard shard = state.shards().find(key.intValue());
            return (slot != null && slot.isRetired()) || (shard != null && shard.isRetired());
        });
        count = byStrategyAndShard.values().stream().mapToInt(Map::size).sum();
    }

    void save(HistoryStore store) {
        final Table<Row[]> table = store.table("recorded", Row[].class);
        for (final long key : unsaved) {
            table.put(
                    key,
                    byStrategyAndShard.getOrDefault(key, Map.of()).entrySet().stream()
                            .map(each -> each.getValue().row(each.getKey()))
                            .toArray(Row[]::new));
        }
        table.retain(byStrategyAndShard::containsKey);
        unsaved.clear();
    }

    void restore(HistoryStore store) {
        final Table<Row[]> table = store.table("recorded", Row[].class);
        for (final long key : table.keys()) {
            final Map<String, Series> named = new LinkedHashMap<>();
            for (final Row row : table.get(key)) {
                final Series series = new Series();
                IntStream.range(0, row.seconds.length).forEach(i -> series.add(row.seconds[i], row.values[i]));
                named.put(row.name, series);
            }
            byStrategyAndShard.put(key, named);
        }
        dropRetired();
    }

    /** A tick strategy records engine units, which the name's suffix gives. */
    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        final StrategySlot slot = state.strategies().find(strategyId);
        final String text = String.valueOf(name); // a null from a jar must not fault the strategy on this replica only
        if (slot != null) {
            final Instrument instrument = slot.context().shard().instrument();
            final int exponent = text.endsWith("Ticks")
                    ? instrument.priceExponent()
                    : text.endsWith("Lots") ? instrument.quantityExponent() : 0;
            onSignal(strategyId, Shard.NONE, text, value / Math.pow(10, -exponent), Relation.NONE, 0);
        }
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState strategyState, RejectReason closed) {}

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {}

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {}
}
