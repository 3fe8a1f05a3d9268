package io.lockstep.process.wake;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.UdpChannelTransport;
import io.lockstep.process.driver.CheckedReceiver;
import io.lockstep.process.driver.CheckedSender;
import io.lockstep.process.driver.PacketCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.nio.TransportPoller;
import org.jspecify.annotations.Nullable;

/**
 * Sleeps until a packet arrives for a media driver, too. It knows which sockets have packets, so the driver need not ask each
 * of them in every turn.
 */
public final class SocketSleeper extends Sleeper implements AutoCloseable {
    static {
        // With more than five sockets, the driver would query a selector of its own twice in every turn.
        System.getProperties().putIfAbsent(TransportPoller.ITERATION_THRESHOLD_PROP_NAME, "256");
    }

    private final SocketSelector selector;
    private final Bell bell;

    /** Whether a socket has packets, as far as is known; used by the driver's thread. */
    private static final class Readiness {
        private boolean isReady = true;

        void set() {
            isReady = true;
        }
    }

    SocketSleeper(Bell bell, SocketSelector selector) {
        super(bell, bell);
        this.bell = bell;
        this.selector = selector;
    }

    /**
     * Lets the sockets of a media driver that is yet to be launched wake this thread, which must be the driver's; and the thread
     * that opens them, where it is done with one. A driver that has sockets of its own, in a test, is looked after every few
     * milliseconds.
     *
     * @param check of what is received and sent
     */
    public MediaDriver.Context listenTo(MediaDriver.Context driver, PacketCheck check) {
        driver.asyncExecutorIdleStrategy(new Ringer(bell, driver.asyncExecutorIdleStrategy()));
        return driver.receiveChannelEndpointSupplier() != null
                ? driver
                : driver.receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                                new Receiving(channel, dispatcher, status, context, check))
                        .sendChannelEndpointSupplier(
                                (channel, status, context) -> new Sending(channel, status, context, check));
    }

    private void listenTo(UdpChannelTransport transport, Readiness readiness) {
        final DatagramChannel channel = transport.receiveDatagramChannel();
        try {
            if (channel != null && channel.isOpen()) {
                selector.watch(channel, readiness::set);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void stayAwake() {
        try {
            selector.selectWhileBusy();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void sleep(long longestNs) {
        try {
            selector.select(longestNs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void interruptSleep() {
        selector.wakeUp();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(selector);
    }

    private final class Receiving extends CheckedReceiver {
        private final Readiness readiness = new Readiness();

        Receiving(
                UdpChannel channel,
                DataPacketDispatcher dispatcher,
                AtomicCounter status,
                MediaDriver.Context driver,
                PacketCheck check) {
            super(channel, dispatcher, status, driver, check);
        }

        @Override
        public void openDatagramChannel(AtomicCounter statusIndicator) {
            super.openDatagramChannel(statusIndicator);
            listenTo(this, readiness);
        }

        @Override
        public @Nullable InetSocketAddress receive(ByteBuffer buffer) {
            final InetSocketAddress from = readiness.isReady ? super.receive(buffer) : null;
            readiness.isReady = from != null;
            return from;
        }

        @Override
        public int addDestination(ReceiveDestinationTransport transport) {
            listenTo(transport, new Readiness());
            return super.addDestination(transport);
        }
    }

    /** What receivers say to a sender: that they have room, or miss something. */
    private final class Sending extends CheckedSender {
        private final Readiness readiness = new Readiness();

        Sending(UdpChannel channel, AtomicCounter status, MediaDriver.Context driver, PacketCheck check) {
            super(channel, status, driver, check);
        }

        @Override
        public void openDatagramChannel(AtomicCounter statusIndicator) {
            super.openDatagramChannel(statusIndicator);
            listenTo(this, readiness);
        }

        @Override
        public @Nullable InetSocketAddress receive(ByteBuffer buffer) {
            final InetSocketAddress from = readiness.isReady ? super.receive(buffer) : null;
            readiness.isReady = from != null;
            return from;
        }
    }
}
