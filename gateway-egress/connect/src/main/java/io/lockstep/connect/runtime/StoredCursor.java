package io.lockstep.connect.runtime;

import io.lockstep.events.Cursor;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.StreamStart;

/** A cursor as servers store it. The cell and the entry's timestamp (0 if unknown) identify the history that it belongs to. */
public record StoredCursor(String cell, long position, int index, long timeNs) {
    public static StoredCursor of(String cell, Cursor cursor) {
        return of(cell, cursor, 0);
    }

    public static StoredCursor of(String cell, Cursor cursor, long timeNs) {
        return new StoredCursor(cell, cursor.position(), cursor.index(), timeNs);
    }

    public static StoredCursor of(EventPoller.Batch batch) {
        return of(batch.cell(), batch.cursor(), batch.timeNs());
    }

    /** @param initial applies if no log entry has been processed yet */
    public StreamStart resumeOr(StreamStart initial) {
        return position == 0 ? initial : StreamStart.resume(cell, new Cursor(position, index), timeNs);
    }
}
