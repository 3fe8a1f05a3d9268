package io.lockstep.bots.runner;

import org.jspecify.annotations.Nullable;

/** One run of a bot, from the download of its package to the end of its process. No method blocks. */
interface Child {
    /** Whether the process has started. */
    boolean isRunning();

    /** Why it ended; null until then. */
    @Nullable
    String exit();

    /** Requests a graceful stop. */
    void terminate();

    /** Kills the process and its descendants. */
    void kill();
}
