package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest signals and log lines of each strategy and shard. They explain an order even if it is sent in a later input. */
public final class RecentSignals {
    /** An increase waits at most this long for reductions or a failover. */
    public static final long VALID_NS = 60_000_000_000L;

    private static final int MAX_PER_INSTANT = 16;

    /** The signals of one instant, in arrays, because a backtest records many millions and reads few. */
    private static final class Batch {
        private final String[] names = new String[MAX_PER_INSTANT];
        private final @Nullable Relation[] relations = new @Nullable Relation[MAX_PER_INSTANT];
        private final double[] values = new double[MAX_PER_INSTANT];
        private final double[] thresholds = new double[MAX_PER_INSTANT];
        private final long[] validNs = new long[MAX_PER_INSTANT];
        private int size;
        private long timeNs;
    }

    /** By strategy, and by shard id plus one; 0 is the whole portfolio. */
    private final Slots<Slots<Batch>> latest = new Slots<>();

    /** @param relation null for a log line */
    public void add(
            int strategyId,
            int shardId,
            long nowNs,
            String name,
            double value,
            @Nullable Relation relation,
            double threshold) {
        add(batch(strategyId, shardId), nowNs, VALID_NS, name, value, relation, threshold);
    }

    /** A note of the engine explains only an order of the same instant, such as the market order after a limit's timeout. */
    public void addNote(int strategyId, int shardId, long nowNs, String message) {
        add(batch(strategyId, shardId), nowNs, 0, message, 0, null, 0);
    }

    private static void add(
            Batch batch,
            long nowNs,
            long validNs,
            String name,
            double value,
            @Nullable Relation relation,
            double threshold) {
        final int at = batch.timeNs == nowNs ? batch.size : 0;
        if (at < MAX_PER_INSTANT) {
            batch.timeNs = nowNs;
            batch.size = at + 1;
            batch.validNs[at] = validNs;
            batch.names[at] = name;
            batch.relations[at] = relation;
            batch.values[at] = value;
            batch.thresholds[at] = threshold;
        }
    }

    private Batch batch(int strategyId, int shardId) {
        if (latest.find(strategyId) == null) {
            latest.put(strategyId, new Slots<>());
        }
        final Slots<Batch> byShard = latest.get(strategyId);
        final int index = shardId == Shard.NONE ? 0 : shardId + 1;
        if (byShard.find(index) == null) {
            byShard.put(index, new Batch());
        }
        return byShard.get(index);
    }

    /** Those of the whole portfolio, followed by those of the shard. */
    public List<Signal> of(int strategyId, int shardId, long nowNs) {
        if (latest.find(strategyId) == null) {
            return List.of();
        }
        final List<Signal> signals = new ArrayList<>();
        for (Batch batch : List.of(batch(strategyId, Shard.NONE), batch(strategyId, shardId))) {
            for (int i = 0; i < batch.size; i++) {
                if (nowNs - batch.timeNs <= batch.validNs[i]) {
                    signals.add(new Signal(batch.names[i], batch.values[i], batch.relations[i], batch.thresholds[i]));
                }
            }
        }
        return signals;
    }
}
