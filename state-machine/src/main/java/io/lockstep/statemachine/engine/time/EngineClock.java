package io.lockstep.statemachine.engine.time;

/** The log's time: never goes back, whatever the timestamps of successive leaders do. */
public final class EngineClock {
    /** The clock waits for a leader that is less far behind. */
    private static final long MAX_WAIT_NS = 5_000_000_000L;

    private static final long MAX_STEP_NS = 1_000_000_000L;

    private long nowNs;
    private long aheadNs;
    private long advances;

    /** Nanoseconds since the Unix epoch. */
    public long nowNs() {
        return nowNs;
    }

    public void advance(long timestampNs) {
        nowNs = Math.max(nowNs, timestampNs);
        aheadNs = 0;
        advances++;
    }

    /** Advances to a timestamp that is behind this clock. If it is far behind, the clock runs at half speed until the two meet. */
    public void slew(long timestampNs) {
        if (aheadNs > 0) {
            nowNs += Math.clamp(timestampNs - wallNs(), 0, MAX_STEP_NS) / 2;
        }
        if (aheadNs > 0 || nowNs - timestampNs > MAX_WAIT_NS) {
            aheadNs = nowNs - timestampNs;
        }
        advances++;
    }

    /** How far this clock is ahead of the leader's, after an earlier leader had a wrong one; normally 0. */
    public long aheadNs() {
        return aheadNs;
    }

    /** The time to compare with that of a venue or a sender. Unlike {@link #nowNs}, it can go back. */
    public long wallNs() {
        return nowNs - aheadNs;
    }

    /** The time that a venue has reported, or {@link #wallNs} if it has reported none. */
    public long orWallNs(long venueTimeNs) {
        return venueTimeNs > 0 ? venueTimeNs : wallNs();
    }

    public void restoreAhead(long durationNs) {
        aheadNs = durationNs;
    }

    /** Changes with each input. It is in no snapshot, so a decision may depend only on whether it has changed. */
    public long inputMark() {
        return advances;
    }
}
