package io.lockstep.connect.runtime;

import io.lockstep.events.stream.EventStream;
import java.io.IOException;
import java.time.Duration;

/**
 * Fails a connector whose stream receives nothing. The failure shows in the status, and gives up the election, so that a standby that
 * still reaches the members takes over.
 */
public final class StreamWatchdog {
    /** A running cell's log grows ten times a second, even without trading. */
    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(30);

    private StreamWatchdog() {}

    /** To be called regularly, but not while the stream's listener is blocked. */
    public static void requireProgress(EventStream stream) throws IOException {
        if (stream.idleTime().compareTo(MAX_IDLE_TIME) > 0) {
            throw new IOException("no member has delivered a log entry for " + MAX_IDLE_TIME.toSeconds()
                    + " s: check that the cell has a leader, and the settings members, egress-host and principals");
        }
    }
}
