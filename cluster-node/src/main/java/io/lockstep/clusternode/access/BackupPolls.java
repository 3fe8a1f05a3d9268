package io.lockstep.clusternode.access;

import java.util.concurrent.TimeUnit;

/** Delays the response to an upload until the backup has fetched the file, so that its log never names code that it lacks. */
final class BackupPolls {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final boolean hasBackup;
    private long polls;
    private long lastPollNs;

    BackupPolls(boolean hasBackup) {
        this.hasBackup = hasBackup;
    }

    synchronized void onPoll() {
        polls++;
        lastPollNs = System.nanoTime();
        notifyAll();
    }

    /** The next poll lists the file, and the one after it follows the download. Does not wait for a backup that is down. */
    synchronized void awaitNext() {
        final long wanted = polls + 2;
        try {
            while (hasBackup && polls > 0 && polls < wanted && System.nanoTime() - lastPollNs < TIMEOUT_NS) {
                TimeUnit.NANOSECONDS.timedWait(this, lastPollNs + TIMEOUT_NS - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
