package io.lockstep.benchmarks.stream;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One WebSocket client, subscribed to the event channels of an order's life. */
final class StreamClient extends SimpleChannelInboundHandler<Object> {
    static final List<String> CHANNELS = List.of("orders", "fills", "positions", "journal");

    private static final int MAX_MESSAGE_BYTES = 1 << 24;

    private final WebSocketClientHandshaker handshaker;
    private final @Nullable EventSample sample;
    private final AtomicLong messages = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private volatile @Nullable String failure;

    /** @param sample null for a client that discards its messages without decoding them */
    StreamClient(EventLoopGroup group, BenchEdge.Session session, boolean isCompressed, @Nullable EventSample sample) {
        this.sample = sample;
        final HttpHeaders headers = new DefaultHttpHeaders().add("Cookie", session.cookie());
        if (isCompressed) {
            headers.add("Sec-WebSocket-Extensions", "permessage-deflate; client_max_window_bits");
        }
        handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                session.stream(), WebSocketVersion.V13, null, true, headers, MAX_MESSAGE_BYTES);
        new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new HttpClientCodec())
                                .addLast(new HttpObjectAggregator(MAX_MESSAGE_BYTES))
                                .addLast(StreamClient.this);
                    }
                })
                .connect(session.stream().getHost(), session.stream().getPort())
                .syncUninterruptibly();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        final var _ = handshaker.handshake(context.channel());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) throws IOException {
        if (message instanceof FullHttpResponse response) {
            handshaker.finishHandshake(context.channel(), response);
            for (final String channel : CHANNELS) {
                context.writeAndFlush(
                        new TextWebSocketFrame("{\"subscribe\":\"" + channel + "\"}"), context.voidPromise());
            }
        } else if (message instanceof TextWebSocketFrame frame) {
            bytes.addAndGet(frame.content().readableBytes());
            messages.incrementAndGet();
            if (sample != null) {
                sample.onMessage(frame);
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("the edge closed its connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(String.valueOf(cause.getMessage()));
    }

    private void fail(String cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    void requireHealthy() throws IOException {
        if (failure != null) {
            throw new IOException("a stream client failed: " + failure);
        }
    }

    /** Whether it has received as many messages as there are snapshots. */
    boolean isSubscribed() {
        return messages.get() >= CHANNELS.size();
    }

    long bytes() {
        return bytes.get();
    }
}
