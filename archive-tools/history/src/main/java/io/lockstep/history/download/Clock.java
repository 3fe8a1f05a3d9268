package io.lockstep.history.download;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The time and waits of a download. Tests substitute virtual time. */
public interface Clock {
    Clock SYSTEM = new Clock() {
        @Override
        public long nowMs() {
            return System.currentTimeMillis();
        }

        @Override
        public void pause(long ms) throws InterruptedIOException {
            final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
            while (endNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(endNs - System.nanoTime());
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("the download was interrupted");
                }
            }
        }
    };

    long nowMs();

    void pause(long ms) throws InterruptedIOException;
}
