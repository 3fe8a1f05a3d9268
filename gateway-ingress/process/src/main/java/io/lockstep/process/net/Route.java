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
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.util.Locale;
import java.util.function.Consumer;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The trusted certificates and the proxy of outgoing connections. This machine and the hosts in {@code NO_PROXY} are reached directly.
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
     * Returns the route to a service other than a venue. Only TLS connections use {@code HTTPS_PROXY}.
     *
     * @throws IOException if that variable is invalid
     */
    public static Route ofEnvironment(Trust trust, boolean usesTls) throws IOException {
        try {
            return new Route(trust, usesTls ? Proxy.parse(System.getenv().getOrDefault("HTTPS_PROXY", "")) : null);
        } catch (IllegalArgumentException e) {
            throw new IOException("HTTPS_PROXY: " + e.getMessage(), e);
        }
    }

    /** Returns null for a direct connection. */
    public @Nullable Proxy proxyFor(String host, int port) {
        return proxy == null || isHere(host) || NoProxy.ofEnvironment().contains(host, port) ? null : proxy;
    }

    /** Returns null if the JDK's own proxy settings apply, which by default connect directly. */
    public java.net.@Nullable Proxy jdkProxyFor(URI uri) {
        ProxyAuthenticator.enableForTunnels();
        final Proxy between = proxyFor(uri.getHost(), port(uri));
        return between == null ? null : between.forJdk();
    }

    /** Prepares a blocking HTTP connection. Unlike the JDK's newer client, it supports SOCKS. */
    public HttpURLConnection open(URI uri) throws IOException {
        final java.net.Proxy between = jdkProxyFor(uri);
        final URLConnection connection =
                between == null ? uri.toURL().openConnection() : uri.toURL().openConnection(between);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(trust.socketFactory());
        }
        connection.setRequestProperty("Accept", "*/*");
        return (HttpURLConnection) connection;
    }

    public static boolean usesTls(URI uri) {
        return "https".equals(uri.getScheme()) || "wss".equals(uri.getScheme());
    }

    private static int port(URI uri) {
        return uri.getPort() >= 0 ? uri.getPort() : usesTls(uri) ? HTTPS_PORT : HTTP_PORT;
    }

    /**
     * Begins to connect, over TLS where the address is one of {@code https} or {@code wss}.
     *
     * @param handlers adds what speaks over the connection
     */
    ChannelFuture connect(EventLoopGroup group, URI uri, Consumer<ChannelPipeline> handlers) {
        final String host = uri.getHost();
        final int port = port(uri);
        final Proxy between = proxyFor(host, port);
        final Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel socket) {
                        if (between != null) {
                            socket.pipeline().addLast(new ProxyConnector(between, BackgroundResolver.SYSTEM));
                        }
                        if (usesTls(uri)) {
                            socket.pipeline().addLast(secure(socket, host, port));
                        }
                        handlers.accept(socket.pipeline());
                    }
                });
        return between == null
                ? bootstrap.resolver(BackgroundResolver.SYSTEM).connect(host, port)
                // The proxy finds the host: this machine may not know its name.
                : bootstrap
                        .resolver(NoopAddressResolverGroup.INSTANCE)
                        .connect(InetSocketAddress.createUnresolved(host, port));
    }

    /** Whether a host is this machine. */
    public static boolean isHere(String host) {
        final String name = host.toLowerCase(Locale.ROOT);
        return name.equals("localhost") || name.matches("127\\.[0-9.]+") || name.equals("[::1]");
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
