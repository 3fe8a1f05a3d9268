package io.lockstep.connect.orders;

import io.lockstep.connect.runtime.StoredCursor;
import java.io.IOException;
import java.util.function.LongPredicate;

/** Executes intents at most once, even if an earlier process died between executing one and publishing its result. */
interface IntentExecutor extends AutoCloseable {
    /** Returns only a definite result: if the outcome is unknown, it throws, and the successor finds it in the log. */
    IntentResult execute(Intent intent) throws IOException;

    /**
     * Returns the cursor from which a successor must read the log.
     *
     * @param isReported whether the result of the intent with this writer id is committed together with the cursor, or was earlier
     */
    StoredCursor checkpoint(LongPredicate isReported) throws IOException;

    /** The checkpoint is committed, so retention may remove the log before it. */
    void acknowledge(StoredCursor stored);

    /** The time of the last log entry that was read. */
    long logTimeNs();

    /** Keeps the cluster session alive between intents. */
    void poll();

    @Override
    void close();
}
