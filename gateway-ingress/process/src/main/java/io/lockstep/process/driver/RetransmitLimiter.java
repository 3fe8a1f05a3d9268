package io.lockstep.process.driver;

import java.util.concurrent.TimeUnit;

/**
 * Limits the time that a sender spends on retransmissions. A member that joins the live log has a large gap, and sends another NAK
 * whenever a packet shortens it. Aeron would resend the rest of the gap for each, on the thread that also sends the leader's heartbeats.
 *
 * <p>Nothing is lost by this, because a receiver repeats its NAK while any part of the gap remains.
 */
final class RetransmitLimiter {
    /** Half of a receiver's socket buffer, and more than the largest MTU. */
    static final int MAX_LENGTH = 64 * 1024;

    /** Applies if the process was paused during a retransmission. */
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private long endNs;
    private long pauseNs;

    /** How many of the requested bytes may be resent now; 0 if the NAK is to be ignored. */
    int allowedLength(long nowNs, int requestedLength) {
        return pauseNs > 0 && nowNs - endNs < pauseNs ? 0 : Math.min(requestedLength, MAX_LENGTH);
    }

    /** Starts a pause as long as the retransmission, in which the NAKs that have queued up are discarded. */
    void onRetransmitted(long startNs, long nowNs) {
        endNs = nowNs;
        pauseNs = Math.min(nowNs - startNs, MAX_PAUSE_NS);
    }
}
