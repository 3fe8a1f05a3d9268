package io.lockstep.archivetools.print;

import io.lockstep.archivetools.range.LogRange;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which lines of a log are wanted.
 *
 * @param types names of messages; empty is all
 * @param shard null is all
 * @param orderId null is all
 */
public record LogFilter(
        LogRange range,
        Set<String> types,
        @Nullable ShardFilter shard,
        @Nullable Long orderId) {
    boolean wantsPosition(long position) {
        return position > range.from() && position <= range.to();
    }

    boolean wants(LogLine line, Names names) {
        return (types.isEmpty() || types.contains(line.type()))
                && (shard == null || shard.wants(line.shardId(), names))
                && (orderId == null || orderId == line.orderId());
    }
}
