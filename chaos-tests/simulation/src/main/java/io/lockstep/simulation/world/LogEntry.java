package io.lockstep.simulation.world;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One entry of the replicated log.
 *
 * @param index from 0
 * @param position of the log, just behind it
 * @param bytes of a message; of an opened session its principal; of a new term a behaviour level
 */
public record LogEntry(int index, long term, long position, long timeNs, Kind kind, long session, DirectBuffer bytes) {
    /** What it is. */
    public enum Kind {
        NEW_TERM,
        SESSION_OPENED,
        SESSION_CLOSED,
        MESSAGE,
        TIMER,
        SNAPSHOT
    }

    /** The bytes of a new term. Whoever leads begins it in the name of the first member, whose build knows levels up to this one. */
    static DirectBuffer newTerm(int newestLevel) {
        return new UnsafeBuffer(new byte[] {(byte) newestLevel});
    }

    /** Of a new term. */
    int newestLevel() {
        return bytes.getByte(0);
    }
}
