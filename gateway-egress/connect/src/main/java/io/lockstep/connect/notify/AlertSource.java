package io.lockstep.connect.notify;

import java.time.Instant;

/** Feeds an {@link Outbox} from the cell. Used by one thread. */
interface AlertSource extends AutoCloseable {
    /** Starts reading, or restarts it after a failure. Returns a number that changes whenever a log entry was read. */
    long poll(Instant now);

    @Override
    void close();
}
