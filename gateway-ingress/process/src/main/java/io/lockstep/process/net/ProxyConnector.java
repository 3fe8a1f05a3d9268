package io.lockstep.process.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;

/** Resolves the proxy's host name off the event loop, then installs Netty's proxy handler, which needs a resolved address. */
final class ProxyConnector extends ChannelOutboundHandlerAdapter {
    private final Proxy proxy;
    private final BackgroundResolver resolver;

    ProxyConnector(Proxy proxy, BackgroundResolver resolver) {
        this.proxy = proxy;
        this.resolver = resolver;
    }

    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        final Future<InetSocketAddress> lookup = resolver.getResolver(context.executor())
                .resolve(InetSocketAddress.createUnresolved(proxy.host(), proxy.port()));
        final var _ = lookup.addListener(_ -> {
            if (!lookup.isSuccess()) {
                promise.tryFailure(lookup.cause());
            } else if (!context.channel().isOpen()) {
                promise.tryFailure(new ClosedChannelException());
            } else {
                context.pipeline().addFirst(proxy.handler(lookup.getNow()));
                final var _ = context.connect(remote, local, promise);
            }
        });
    }
}
