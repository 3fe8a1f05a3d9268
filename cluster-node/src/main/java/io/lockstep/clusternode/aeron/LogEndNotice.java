package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.process.driver.PacketCheck;
import java.nio.ByteOrder;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Detects when the media driver announces the end of the leader's log stream, which makes the followers elect at once. */
public final class LogEndNotice implements PacketCheck {
    private static final int LOG = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;

    /** The notice is part of a heartbeat, which the driver sends after 100 ms without data. */
    private static final long TIMEOUT_MS = 250;

    private final PacketCheck next;
    private final Semaphore sent = new Semaphore(0);

    public LogEndNotice(PacketCheck next) {
        this.next = next;
    }

    @Override
    public void check(UnsafeBuffer packet, int length) {
        next.check(packet, length);
    }

    @Override
    public void leaves(UnsafeBuffer packet, int length) {
        next.leaves(packet, length);
        if (length == DataHeaderFlyweight.HEADER_LENGTH
                && packet.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN)
                        == HeaderFlyweight.HDR_TYPE_DATA
                && DataHeaderFlyweight.streamId(packet, 0) == LOG
                && DataHeaderFlyweight.isEndOfStream(packet)) {
            sent.release();
        }
    }

    /** Waits for the next notice. Without one, the followers fall back to the heartbeat timeout. */
    public boolean await() throws InterruptedException {
        sent.drainPermits();
        return sent.tryAcquire(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
