package io.lockstep.events.alerts;

import io.lockstep.events.Cursor;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that an {@link AlertMonitor} needs to continue after a restart, without losing or repeating a notification.
 *
 * @param cursor null until the monitor has read an entry
 * @param time of the entry at the cursor. Without a cursor, entries before this time are history and produce no notification
 * @param recentEvents by key: when a repeatable event was last reported
 * @param environment null until the monitor has read an entry
 * @param capacities the recent sizes of each table; null in the state of an older release
 */
public record MonitorState(
        String cell,
        @Nullable Cursor cursor,
        Instant time,
        List<Condition> conditions,
        Map<String, Instant> recentEvents,
        @Nullable Day day,
        @Nullable VenueEnvironment environment,
        @Nullable Map<String, List<Usage>> capacities) {
    /** The size of a table at the start of a day. */
    public record Usage(long epochDay, int used) {}

    /**
     * A condition that holds, or has only just ended.
     *
     * @param fired false while it has not lasted long enough
     * @param endedAt null while it holds
     */
    public record Condition(
            Alert alert,
            Instant since,
            boolean fired,
            @Nullable Instant endedAt) {}

    /**
     * The figures for the daily summary so far.
     *
     * @param since null if they cover the day from midnight
     */
    public record Day(long epochDay, @Nullable Instant since, long fills, List<ShardPnl> shards) {}

    /** A shard has further rows for fees in other assets than its settlement asset. */
    public record ShardPnl(String shard, String asset, Pnl pnl) {}

    /** For a monitor that ignores what happened before this time, but reports the conditions that still hold then. */
    public static MonitorState startingAt(Instant time) {
        return new MonitorState("", null, time, List.of(), Map.of(), null, null, Map.of());
    }

    /** Gives up a cursor that the log does not have. The conditions stay, so that they resolve and do not fire again. */
    public MonitorState restartedAt(Instant newTime) {
        return new MonitorState("", null, newTime, conditions, recentEvents, null, environment, capacities);
    }

    public StreamStart streamStart() {
        return cursor == null ? StreamStart.LATEST_SNAPSHOT : StreamStart.resume(cell, cursor, EpochNanos.of(time));
    }
}
