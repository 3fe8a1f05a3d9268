package io.lockstep.process.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.wake.NettySelector;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A connection that moves to its owner's event loop, against a real echo server. */
final class WebSocketLinkTest implements WebSocketLink.Listener {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final EventLoopGroup serverGroup = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final NettySelector selector = new NettySelector();
    private final Mailbox mailbox = new Mailbox(1_024, selector::wakeUp);
    private final List<Channel> accepted = new CopyOnWriteArrayList<>();
    private final List<String> events = new ArrayList<>();

    @AfterEach
    void close() {
        selector.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        serverGroup.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void shouldKeepTheOrderOfTextsThatAreSentDuringTheMove() throws InterruptedException {
        final WebSocketLink link = open();

        link.send("before");
        link.moveTo(selector.eventLoop());
        link.send("during");
        await(() -> events.contains("during"));
        link.send("after");
        await(() -> events.contains("after"));

        assertThat(events).containsExactly("opened", "before", "during", "after");
    }

    @Test
    void shouldNotWaitForTheThreadThatConnects() throws InterruptedException {
        final WebSocketLink link = openAndMove();
        final CompletableFuture<Void> slowHandshake = new CompletableFuture<>();
        group.execute(slowHandshake::join);

        try {
            link.send("order");
            await(() -> events.contains("order"));
        } finally {
            slowHandshake.complete(null);
        }
    }

    @Test
    void shouldCloseAConnectionThatIsMoving() throws InterruptedException {
        final WebSocketLink link = open();

        link.moveTo(selector.eventLoop());
        link.close();
        await(() -> !accepted.getFirst().isOpen());

        assertThat(events).containsExactly("opened", "closed");
    }

    @Test
    void shouldReportAConnectionThatTheVenueClosesDuringTheMove() throws InterruptedException {
        final WebSocketLink link = open();

        link.moveTo(selector.eventLoop());
        accepted.getFirst().close().sync();
        await(() -> events.contains("closed"));
    }

    @Test
    void shouldReportAConnectionThatTheVenueClosesAfterTheMove() throws InterruptedException {
        openAndMove();

        accepted.getFirst().close().sync();
        await(() -> events.contains("closed"));
    }

    private WebSocketLink openAndMove() throws InterruptedException {
        final WebSocketLink link = open();
        link.moveTo(selector.eventLoop());
        link.send("moved");
        await(() -> events.contains("moved"));
        return link;
    }

    private WebSocketLink open() throws InterruptedException {
        final Channel server = new ServerBootstrap()
                .group(serverGroup)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted.add(channel);
                        channel.pipeline()
                                .addLast(new HttpServerCodec(), new HttpObjectAggregator(1_024))
                                .addLast(new WebSocketServerProtocolHandler("/"), new Echo());
                    }
                })
                .bind("127.0.0.1", 0)
                .sync()
                .channel();
        final URI uri = URI.create("ws://127.0.0.1:" + ((InetSocketAddress) server.localAddress()).getPort() + "/");
        final WebSocketLink link = new WebSocketLink(group, uri, mailbox, this);
        await(() -> events.contains("opened"));
        return link;
    }

    private void await(BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - startNs < LIMIT_NS) {
            selector.select(TimeUnit.MILLISECONDS.toNanos(5));
            mailbox.drain(100);
        }
        assertThat(condition.getAsBoolean())
                .as("the condition, after %s", events)
                .isTrue();
    }

    @Override
    public void onOpened() {
        events.add("opened");
    }

    @Override
    public void onText(byte[] text) {
        events.add(new String(text, StandardCharsets.UTF_8));
    }

    @Override
    public void onClosed() {
        events.add("closed");
    }

    private static final class Echo extends SimpleChannelInboundHandler<TextWebSocketFrame> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, TextWebSocketFrame frame) {
            context.writeAndFlush(frame.retain());
        }
    }
}
