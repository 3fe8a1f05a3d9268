package io.lockstep.process.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.resolver.NoopAddressResolverGroup;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Locale;
import java.util.function.Consumer;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * How venues are reached: whose certificates are good, and through which proxy. What is on this machine is always reached
 * directly.
 *
 * @param proxy null is none
 */
public record Route(Trust trust, @Nullable Proxy proxy) {
    static final int CONNECT_MILLIS = 5_000;
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /** Without a proxy, to venues that this machine trusts. */
    public static Route direct() {
        return new Route(Trust.ofThisMachine(), null);
    }

    /**
     * Begins to connect, over TLS where the address is one of {@code https} or {@code wss}.
     *
     * @param handlers adds what speaks over the connection
     */
    ChannelFuture connect(EventLoopGroup group, URI uri, Consumer<ChannelPipeline> handlers) {
        final String host = uri.getHost();
        final boolean isSecure = "https".equals(uri.getScheme()) || "wss".equals(uri.getScheme());
        final int port = uri.getPort() >= 0 ? uri.getPort() : isSecure ? HTTPS_PORT : HTTP_PORT;
        final Proxy between = isHere(host) ? null : proxy;
        final Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel socket) {
                        if (between != null) {
                            socket.pipeline().addLast(between.handler());
                        }
                        if (isSecure) {
                            socket.pipeline().addLast(secure(socket, host, port));
                        }
                        handlers.accept(socket.pipeline());
                    }
                });
        return between == null
                ? bootstrap.connect(host, port)
                // The proxy finds the host: this machine may not know its name.
                : bootstrap
                        .resolver(NoopAddressResolverGroup.INSTANCE)
                        .connect(InetSocketAddress.createUnresolved(host, port));
    }

    /** Whether a host is this machine. */
    public static boolean isHere(String host) {
        final String name = host.toLowerCase(Locale.ROOT);
        return name.equals("localhost") || name.startsWith("127.") || name.equals("[::1]");
    }

    /** The name in the certificate must be the host's. */
    private SslHandler secure(SocketChannel socket, String host, int port) {
        final SslHandler handler = trust.nettyContext().newHandler(socket.alloc(), host, port);
        final SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        handler.engine().setSSLParameters(parameters);
        handler.setHandshakeTimeoutMillis(CONNECT_MILLIS);
        return handler;
    }
}
