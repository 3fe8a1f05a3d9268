package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.Configuration;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.process.driver.PacketCheck;
import io.lockstep.process.wake.Bell;
import java.nio.ByteOrder;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;

/** Makes the media driver announce the end of the leader's log stream, which makes the followers elect at once. */
public final class LogEndNotice implements PacketCheck {
    private static final int LOG = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;

    /** The notice is part of a heartbeat, which the driver sends after this long without data. */
    private static final long HEARTBEAT_NS = Configuration.PUBLICATION_HEARTBEAT_TIMEOUT_NS;

    private static final long STEP_MS = 5;
    private static final int STEPS = 50;

    private final PacketCheck next;
    private final Semaphore sent = new Semaphore(0);
    private final AtomicLong skippedNs = new AtomicLong();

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

    /** The media driver's clock. */
    public long nanoTime() {
        return System.nanoTime() + skippedNs.get();
    }

    /**
     * Advances the driver's clock from heartbeat to heartbeat until a notice is sent, so only a member that is stopping may call it.
     * Without a notice, the followers detect the closed port or wait for the heartbeat timeout.
     *
     * @param driver wakes the media driver's thread
     */
    public void send(Bell driver) throws InterruptedException {
        sent.drainPermits();
        for (int step = 0; step < STEPS; step++) {
            skippedNs.addAndGet(HEARTBEAT_NS);
            driver.ring();
            if (sent.tryAcquire(STEP_MS, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }
}
