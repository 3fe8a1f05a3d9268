package io.lockstep.connect.runtime;

import io.lockstep.events.Cursor;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.StreamStart;

/** A cursor as servers store it. It names the cell, so that a connector never continues in another cell's log. */
public record StoredCursor(String cell, long position, int index) {
    public static StoredCursor of(String cell, Cursor cursor) {
        return new StoredCursor(cell, cursor.position(), cursor.index());
    }

    public static StoredCursor of(EventPoller.Batch batch) {
        return of(batch.cell(), batch.cursor());
    }

    /** @param initial applies if no log entry has been processed yet */
    public StreamStart resumeOr(StreamStart initial) {
        return position == 0 ? initial : StreamStart.resume(cell, new Cursor(position, index));
    }
}
