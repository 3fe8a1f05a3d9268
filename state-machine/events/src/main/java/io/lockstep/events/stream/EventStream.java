package io.lockstep.events.stream;

import io.lockstep.events.Cursor;
import java.io.IOException;
import java.time.Duration;

/** The events of one log, in order, from a {@link StreamStart}. The sources are a member's files, the live log and a backtest. */
public interface EventStream extends AutoCloseable {
    /**
     * Delivers events until the source ends or the stream is closed. A stream runs once; to continue after a failure, open another
     * at the last processed cursor. A slow listener slows the stream, but never the cell.
     *
     * @throws EventStreamException if the log cannot continue from the start cursor. Exceptions of the listener also end the stream,
     *     and are rethrown
     */
    void run(EventListener listener) throws IOException;

    /** Declares that all events up to this cursor are stored safely, so that retention may remove them. Thread-safe. */
    default void acknowledge(Cursor cursor) {}

    /** How long a live stream has received no log entry, at the resolution of the calls to this method. Thread-safe. */
    default Duration idleTime() {
        return Duration.ZERO;
    }

    /** Makes {@link #run} return. Thread-safe. */
    @Override
    void close();
}
