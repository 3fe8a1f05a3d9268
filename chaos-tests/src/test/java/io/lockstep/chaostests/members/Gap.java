package io.lockstep.chaostests.members;

/** Loses the next data packet of a stream and all its retransmissions. Later packets arrive, and wait behind the gap. */
final class Gap {
    private static final long UNKNOWN = -1;

    private final int from;
    private final int to;
    private final int stream;
    private long position = UNKNOWN;

    Gap(int from, int to, int stream) {
        this.from = from;
        this.to = to;
        this.stream = stream;
    }

    /** Called by the receiving driver's thread only. */
    boolean drops(int packetFrom, int packetTo, int packetStream, long packetPosition) {
        if (packetFrom != from || packetTo != to || packetStream != stream) {
            return false;
        }
        if (position == UNKNOWN) {
            position = packetPosition;
        }
        return position == packetPosition;
    }
}
