package io.lockstep.gatewayegress.conformance;

import io.lockstep.gatewayegress.venue.protocol.NettyVenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.Route;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A conformance run over real sockets. */
public final class SocketEnvironment implements Environment, AutoCloseable {
    private static final int MAILBOX = 4_096;

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Mailbox mailbox = new Mailbox(MAILBOX);
    private final VenueHosts hosts;
    private final Route route;
    private volatile boolean isInterrupted;

    public SocketEnvironment(VenueHosts hosts, Route route) {
        this.hosts = hosts;
        this.route = route;
    }

    @Override
    public VenueWire open(VenueWire.Listener session) {
        return new NettyVenueWire(group, hosts, route, mailbox, session);
    }

    /** After a pause of the process, the run's clock catches up before anything is delivered. */
    @Override
    public void advanceTo(long timeNs) {
        while (ProcessClock.epochNs() < timeNs) {
            mailbox.drain(MAILBOX);
            LockSupport.parkNanos(timeNs - ProcessClock.epochNs());
        }
    }

    /** May be called by any thread. */
    public void interrupt() {
        isInterrupted = true;
    }

    @Override
    public boolean isInterrupted() {
        return isInterrupted;
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
