package io.lockstep.clusternode.monitoring;

import java.util.concurrent.TimeUnit;

/** Measures how long an engine has had pending work without progress, excluding pauses of the whole process. */
final class StallDetector {
    /** Who looks is waited for at most so long: what is longer was a pause of the whole process, and of the engine with it. */
    private static final long LONGEST_TURN_NS = TimeUnit.SECONDS.toNanos(1);

    private long position = -1;
    private long lookedNs;
    private long lastsNs;

    StallDetector(long nowNs) {
        lookedNs = nowNs;
    }

    /**
     * To be asked several times a second.
     *
     * @param reached the position up to which the engine has processed the log
     * @param isBehind whether the log has more for it
     */
    long lastsNs(long nowNs, long reached, boolean isBehind) {
        lastsNs += Math.min(nowNs - lookedNs, LONGEST_TURN_NS);
        lookedNs = nowNs;
        if (reached != position || !isBehind) {
            position = reached;
            lastsNs = 0;
        }
        return lastsNs;
    }
}
