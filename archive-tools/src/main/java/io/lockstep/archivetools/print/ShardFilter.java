package io.lockstep.archivetools.print;

import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;

/** A shard by its number, or by the name that the log prints: BTCUSDT.spot#0. */
public final class ShardFilter {
    private final String nameOrNumber;
    private int id = LogLine.NO_SHARD;

    public ShardFilter(String nameOrNumber) {
        this.nameOrNumber = nameOrNumber;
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
