package io.lockstep.events.stream;

import io.lockstep.events.Cursor;
import org.jspecify.annotations.Nullable;

/** The log cannot continue from a stream's cursor. A retry does not help: the consumer must be rebuilt or reconfigured. */
public final class EventStreamException extends RuntimeException {
    /** Why the stream cannot continue. */
    public enum Reason {
        /** Retention has removed events after the cursor. */
        GAP,
        /** The log belongs to another cell. */
        DIFFERENT_CELL,
        /** The log has no entry at the cursor: it lost its end, or was restored from a backup. */
        CURSOR_NOT_IN_LOG
    }

    private final Reason reason;

    private EventStreamException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    public static EventStreamException gap(long from, long to) {
        return new EventStreamException(
                Reason.GAP,
                "the log from position " + from + " to " + to
                        + " is no longer available, so its events cannot be read. Read them from cold storage or a backup, and list the reader in the members' setting retain.readers");
    }

    /** @param found empty for a cell without an identity */
    public static EventStreamException differentCell(String expected, String found) {
        return new EventStreamException(
                Reason.DIFFERENT_CELL,
                "the log belongs to " + (found.isEmpty() ? "a cell without an identity" : "cell " + found)
                        + ", but the reader expects cell " + expected
                        + ". Check the setting members, or rebuild the consumer from the new cell's log");
    }

    public static EventStreamException cursorNotInLog(Cursor cursor) {
        return new EventStreamException(
                Reason.CURSOR_NOT_IN_LOG,
                "the log has no entry at position " + cursor.position()
                        + " that matches the last one read: the log lost its end, or was restored from a backup. Rebuild the consumer from the log");
    }

    /** Whether a reader has failed because the log lost its end, or was restored from a backup. */
    public static boolean isLostHistory(@Nullable Throwable failure) {
        return failure instanceof EventStreamException refusal && refusal.reason == Reason.CURSOR_NOT_IN_LOG;
    }
}
