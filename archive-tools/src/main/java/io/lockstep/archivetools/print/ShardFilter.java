package io.lockstep.archivetools.print;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.codecs.ShardName;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** A shard by its number, or by the name that the log prints: BTCUSDT.spot#0. */
public final class ShardFilter {
    private final String nameOrNumber;
    private int id = LogLine.NO_SHARD;

    public ShardFilter(String nameOrNumber) {
        this.nameOrNumber = nameOrNumber;
    }

    /** Only the end of the log shows whether a short name is ambiguous. A number or a full name needs no replay. */
    public static ShardFilter of(String text, History history) throws IOException {
        if (text.matches("\\d+|[^:/]+\\.\\w+#\\d+")) {
            return new ShardFilter(text);
        }
        return new ShardFilter(Integer.toString(
                resolve(text, history.at(history.end(), new Watcher() {}).state())));
    }

    /** @throws IllegalArgumentException that lists the choices, unless the text means exactly one shard */
    public static int resolve(String nameOrNumber, EngineState state) {
        final Names names = new Names(state);
        final List<Integer> all = IntStream.range(0, state.shards().end())
                .filter(id -> state.shards().find(id) != null)
                .boxed()
                .toList();
        final List<Integer> exact = all.stream()
                .filter(id -> new ShardFilter(nameOrNumber).isNamed(id, names))
                .limit(1)
                .toList();
        final List<Integer> named = exact.isEmpty() ? ShardName.select(nameOrNumber, all, names::shard) : exact;
        if (named.size() != 1) {
            throw new IllegalArgumentException((named.isEmpty() ? "unknown" : "ambiguous") + " shard " + nameOrNumber
                    + ": the log has "
                    + (named.isEmpty() ? all : named).stream().map(names::shard).toList());
        }
        return named.getFirst();
    }

    /** Once a name is found, its number is compared. */
    boolean wants(int shardId, Names names) {
        if (shardId == LogLine.NO_SHARD) {
            return false;
        }
        if (id == LogLine.NO_SHARD && isNamed(shardId, names)) {
            id = shardId;
        }
        return id == shardId;
    }

    boolean isNamed(int shardId, Names names) {
        return nameOrNumber.equals(Integer.toString(shardId)) || nameOrNumber.equalsIgnoreCase(names.shard(shardId));
    }

    @Override
    public String toString() {
        return nameOrNumber;
    }
}
