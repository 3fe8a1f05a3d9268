package io.lockstep.process.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a sender from waiting for ever for receivers that are ahead of it. Followers also read the log from the leader's archive, which
 * may hold half a term and one message more than was sent, and Aeron ignores a position more than half a term ahead of its sender. So
 * while the sender sends only heartbeats, a reported position ahead of it is lowered to its own.
 */
final class WaitingSender {
    private boolean isWaiting;
    private int sessionId;
    private int streamId;
    private int termId;
    private int termOffset;

    /** A packet leaves. */
    void onSent(UnsafeBuffer packet, int length) {
        isWaiting = length == DataHeaderFlyweight.HEADER_LENGTH
                && packet.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN)
                        == HeaderFlyweight.HDR_TYPE_DATA
                && DataHeaderFlyweight.isHeartbeat(packet, length);
        if (isWaiting) {
            sessionId = DataHeaderFlyweight.sessionId(packet, 0);
            streamId = DataHeaderFlyweight.streamId(packet, 0);
            termId = DataHeaderFlyweight.termId(packet, 0);
            termOffset = DataHeaderFlyweight.termOffset(packet, 0);
        }
    }

    /** A receiver says how far it is. One that has more than was sent is taken to have just that. */
    void onStatus(StatusMessageFlyweight status) {
        if (isWaiting && status.sessionId() == sessionId && status.streamId() == streamId && isAhead(status)) {
            status.consumptionTermId(termId).consumptionTermOffset(termOffset);
        }
    }

    private boolean isAhead(StatusMessageFlyweight status) {
        final int terms = status.consumptionTermId() - termId; // their numbers wrap
        return terms > 0 || (terms == 0 && status.consumptionTermOffset() > termOffset);
    }
}
