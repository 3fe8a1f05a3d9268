package io.lockstep.process.driver;

import io.aeron.ChannelUri;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** Where a media driver sends the data of a channel. */
public class CheckedSender extends SendChannelEndpoint {
    private final PacketCheck check;
    private final UnsafeBuffer packet = new UnsafeBuffer(0, 0);
    private final WaitingSender waiting = new WaitingSender();
    private final ReceiverWatch receivers = new ReceiverWatch();
    private final RetransmitLimiter retransmits = new RetransmitLimiter();
    private final NanoClock clock;
    private int destinations;

    public CheckedSender(UdpChannel channel, AtomicCounter status, MediaDriver.Context driver, PacketCheck check) {
        super(channel, status, driver);
        this.check = check;
        clock = driver.senderCachedNanoClock();
    }

    @Override
    public void sendHook(ByteBuffer buffer, InetSocketAddress to) {
        packet.wrap(buffer, buffer.position(), buffer.remaining());
        check.leaves(packet, buffer.remaining());
        waiting.onSent(packet, buffer.remaining());
        super.sendHook(buffer, to);
    }

    @Override
    public void onStatusMessage(
            StatusMessageFlyweight status,
            UnsafeBuffer buffer,
            int length,
            InetSocketAddress from,
            DriverConductorProxy conductor) {
        waiting.onStatus(status);
        receivers.onStatus(status.receiverId(), clock.nanoTime());
        super.onStatusMessage(status, buffer, length, from, conductor);
    }

    /** Reads the system's clock, because the driver's cached one does not advance during a retransmission. */
    @Override
    public void onNakMessage(NakFlyweight nak, UnsafeBuffer buffer, int length, InetSocketAddress from) {
        final long startNs = System.nanoTime();
        final int allowedLength = retransmits.allowedLength(startNs, nak.length());
        if (allowedLength != 0) {
            super.onNakMessage(nak.length(allowedLength), buffer, length, from);
            retransmits.onRetransmitted(startNs, System.nanoTime());
        }
    }

    @Override
    public void addDestination(ChannelUri uri, InetSocketAddress address, long registrationId) {
        destinations++;
        super.addDestination(uri, address, registrationId);
    }

    @Override
    public void checkForReResolution(long nowNs, DriverConductorProxy conductor) {
        super.checkForReResolution(receivers.resolutionTimeNs(nowNs, Math.max(1, destinations)), conductor);
    }
}
