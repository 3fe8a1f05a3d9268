package io.lockstep.connect.runtime;

import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import org.jspecify.annotations.Nullable;

/** A sink that keeps every event. It receives only durable entries, and marks those that a restore has undone. */
public interface HistorySink extends EventSink {
    /** The fork of its latest reset; null if there was none. */
    @Nullable
    Fork lastFork() throws Exception;

    /**
     * Atomically marks the events after the fork as lost, and moves the cursor back to it.
     *
     * @param lost the stored cursor
     */
    void reset(StreamStart lost, Fork fork) throws Exception;
}
