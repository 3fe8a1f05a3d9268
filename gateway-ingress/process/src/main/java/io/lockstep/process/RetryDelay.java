package io.lockstep.process;

/** The pause before the next attempt to open something: a second during an outage, and otherwise doubling, so as not to cause a ban. */
public final class RetryDelay {
    public static final int MAX_SECONDS = 60;

    private int seconds = 1;

    public int secondsAfter(Exception failure) {
        return failure instanceof NotThereYetException outage && !outage.isRejection() ? 1 : backOff();
    }

    /** Returns the next longer pause, in seconds. */
    public int backOff() {
        seconds = Math.min(MAX_SECONDS, 2 * seconds);
        return seconds;
    }

    public void reset() {
        seconds = 1;
    }
}
