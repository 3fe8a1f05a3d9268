package io.lockstep.process.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.logging.LoggingHandler;
import io.netty.handler.proxy.ProxyHandler;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BackgroundResolverTest {
    @Test
    void shouldConnectToOneHostWhileTheLookupOfAnotherHangs() throws Exception {
        final CompletableFuture<String> dnsTimeout = new CompletableFuture<>();
        final List<String> lookups = new CopyOnWriteArrayList<>();
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (ServerSocket server = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
            final Bootstrap client = new Bootstrap()
                    .group(group)
                    .channel(NioSocketChannel.class)
                    .handler(new LoggingHandler())
                    .resolver(new BackgroundResolver(host -> {
                        lookups.add(host);
                        if (host.equals("slow.test")) {
                            throw new UnknownHostException(dnsTimeout.join());
                        }
                        return List.of(server.getInetAddress());
                    }));
            final int port = server.getLocalPort();
            final List<ChannelFuture> slow =
                    List.of(client.connect("slow.test", port), client.connect("slow.test", port));

            assertThat(client.connect("fast.test", port).await().isSuccess()).isTrue();
            dnsTimeout.complete("timed out");
            for (final ChannelFuture each : slow) {
                assertThat(each.await().cause()).hasMessage("timed out");
            }
            assertThat(lookups).containsExactlyInAnyOrder("slow.test", "fast.test");
        } finally {
            dnsTimeout.complete("ended");
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        }
    }

    @Test
    void shouldConnectThroughOneProxyWhileTheLookupOfAnotherHangs() throws Exception {
        final CompletableFuture<String> dnsTimeout = new CompletableFuture<>();
        final BackgroundResolver resolver = new BackgroundResolver(host -> {
            if (host.equals("slow.test")) {
                throw new UnknownHostException(dnsTimeout.join());
            }
            return List.of(InetAddress.getLoopbackAddress());
        });
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (ServerSocket server = new ServerSocket(0, 4, InetAddress.getLoopbackAddress());
                TestProxy proxy = new TestProxy(Proxy.Kind.HTTP, server.getLocalPort())) {
            final Function<String, ChannelFuture> connect = host -> new Bootstrap()
                    .group(group)
                    .channel(NioSocketChannel.class)
                    .handler(new ProxyConnector(new Proxy(Proxy.Kind.HTTP, host, proxy.port(), "", ""), resolver))
                    .connect(server.getLocalSocketAddress());
            final ChannelFuture slow = connect.apply("slow.test");

            final ProxyHandler tunnel =
                    connect.apply("fast.test").sync().channel().pipeline().get(ProxyHandler.class);
            assertThat(tunnel.connectFuture().await().isSuccess()).isTrue();
            dnsTimeout.complete("timed out");
            assertThat(slow.await().cause()).hasMessage("timed out");
        } finally {
            dnsTimeout.complete("ended");
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        }
    }
}
