package io.lockstep.events.stream;

import io.lockstep.events.Cursor;

/**
 * Where a stream begins.
 *
 * @param cell the identity of the cell that the cursor belongs to; empty disables the checks against another or a rewritten log
 * @param after the first event is the one that follows this cursor
 * @param timeNs the timestamp of the cursor's entry, which identifies the history; 0 if it is unknown
 * @param atLatestSnapshot ignores the cursor: the stream begins with {@link EventContext#currentState} at the latest snapshot
 */
public record StreamStart(String cell, Cursor after, long timeNs, boolean atLatestSnapshot) {
    /** Allows for a difference between the clocks of two machines. */
    public static final long CLOCK_TOLERANCE_NS = 5_000_000_000L;

    public static final StreamStart BEGINNING = after(Cursor.START);

    /** For caches, which need the current state but no history. */
    public static final StreamStart LATEST_SNAPSHOT = new StreamStart("", Cursor.START, 0, true);

    /** Begins at any position of any log. */
    public static StreamStart after(Cursor cursor) {
        return new StreamStart("", cursor, 0, false);
    }

    /** Continues from a stored cursor, and fails if the log is not the one that the cursor came from. */
    public static StreamStart resume(String cell, Cursor cursor, long timeNs) {
        return new StreamStart(cell, cursor, timeNs, false);
    }

    /** Without the timestamp, a restored log is accepted if one of its entries ends at the cursor. */
    public static StreamStart resume(String cell, Cursor cursor) {
        return resume(cell, cursor, 0);
    }

    /** The source loads the last snapshot at or before this position. */
    public long replayFrom() {
        return atLatestSnapshot ? Long.MAX_VALUE : after.replayFrom();
    }
}
