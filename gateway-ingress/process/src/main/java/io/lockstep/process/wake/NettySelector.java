package io.lockstep.process.wake;

import io.netty.channel.EventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.nio.NioSelectableChannelIoHandle;
import io.netty.util.concurrent.Future;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.concurrent.TimeUnit;

/**
 * Waits for a media driver's sockets and for Netty's channels together, so that a work loop reads and writes both without waking another
 * thread. The thread that creates it must also drive and close it.
 */
public final class NettySelector implements SocketSelector {
    private final ManualIoEventLoop loop = new ManualIoEventLoop(Thread.currentThread(), NioIoHandler.newFactory());

    /** For channels whose handlers never block. */
    public EventLoop eventLoop() {
        return loop;
    }

    @Override
    public void watch(DatagramChannel socket, Runnable onReadable) {
        final Future<IoRegistration> registration = loop.register(new NioSelectableChannelIoHandle<>(socket) {
            @Override
            protected void handle(DatagramChannel channel, SelectionKey key) {
                onReadable.run();
            }

            @Override
            public void close() {
                // The media driver closes its own sockets.
            }
        });
        registration.addListener(_ -> {
            if (registration.isSuccess()) { // otherwise the driver has closed the socket meanwhile
                registration.getNow().submit(NioIoOps.READ);
            }
        });
    }

    /** Selects in every turn, so that a response which arrived during a slow turn is read before its request times out. */
    @Override
    public void selectWhileBusy() {
        loop.runNow();
    }

    @Override
    public void select(long timeoutNs) {
        loop.run(timeoutNs);
    }

    @Override
    public void wakeUp() {
        loop.wakeup();
    }

    @Override
    public void close() {
        final Future<?> termination = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        while (!termination.isDone()) {
            loop.runNow();
        }
    }
}
