package io.lockstep.statemachine.engine.time;

/** The log's time: never goes back, whatever the timestamps of successive leaders do. */
public final class EngineClock {
    private long nowNs;
    private long advances;

    /** Nanoseconds since the Unix epoch. */
    public long nowNs() {
        return nowNs;
    }

    public void advance(long timestampNs) {
        nowNs = Math.max(nowNs, timestampNs);
        advances++;
    }

    /** Changes with each input. It is in no snapshot, so a decision may depend only on whether it has changed. */
    public long inputMark() {
        return advances;
    }
}
