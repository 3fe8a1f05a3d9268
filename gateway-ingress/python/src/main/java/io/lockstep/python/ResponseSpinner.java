package io.lockstep.python;

import java.io.IOException;
import java.io.InputStream;

/**
 * Polls briefly for a response, because waking a blocked thread takes longer than most callbacks. Each failure doubles the number of
 * reads that block at once, so a slow bot or a busy machine loses almost no CPU time.
 */
final class ResponseSpinner {
    private static final long SPIN_NS = 200_000;
    private static final int MIN_BACKOFF = 4;
    private static final int MAX_BACKOFF = 4_096;

    private int backoff;
    private int blockingReads;

    /** To be called before a blocking read. */
    void await(InputStream in) throws IOException {
        if (blockingReads > 0) {
            blockingReads--;
            return;
        }
        final long beganNs = System.nanoTime();
        backoff = Math.max(0, backoff - 1);
        while (in.available() == 0) {
            if (System.nanoTime() - beganNs > SPIN_NS) {
                backoff = Math.min(2 * backoff + MIN_BACKOFF, MAX_BACKOFF);
                blockingReads = backoff;
                return;
            }
            Thread.onSpinWait();
        }
    }
}
