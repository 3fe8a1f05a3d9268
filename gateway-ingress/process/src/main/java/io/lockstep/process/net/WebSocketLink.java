package io.lockstep.process.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A web socket to a venue, from opening to the end: it is never opened again, its owner makes another. Pings are answered
 * by Netty. Everything is told through a mailbox, on its owner's thread; an owner that is too slow loses the connection.
 */
public final class WebSocketLink implements AutoCloseable {
    private static final int MAX_FRAME = 8 * 1024 * 1024;

    /** Told what happens; on the mailbox's thread. */
    public interface Listener {
        void onOpened();

        void onText(byte[] text);

        /** The venue asked for a sign of life, and has it. */
        default void onPinged() {}

        /** The venue gave the sign of life that {@link WebSocketLink#ping} asked for. */
        default void onPonged() {}

        /** It cannot be opened, or broke: {@link #onClosed} follows. */
        default void onFailed(Failure failure) {}

        /** Once, whether it was ever open or not. */
        void onClosed();
    }

    private final Mailbox mailbox;
    private final Listener listener;
    private final Channel channel;
    private boolean closed;

    /** The operations that wait while the channel has no event loop; null at all other times. */
    private @Nullable List<Runnable> deferred;

    /** Begins to connect to a venue whose certificate, if it has one, this machine trusts. */
    public WebSocketLink(EventLoopGroup group, URI uri, Mailbox mailbox, Listener listener) {
        this(group, uri, Route.direct(), mailbox, listener);
    }

    /**
     * Begins to connect.
     *
     * @param uri {@code ws://host:port/path} or {@code wss://host/path}
     */
    public WebSocketLink(EventLoopGroup group, URI uri, Route route, Mailbox mailbox, Listener listener) {
        this.mailbox = mailbox;
        this.listener = listener;
        final ChannelFuture connecting = route.connect(group, uri, pipeline -> addHandlers(pipeline, uri));
        channel = connecting.channel();
        connecting.addListener(future -> {
            if (!future.isSuccess()) {
                fail(future.cause());
            }
        });
        channel.closeFuture().addListener(future -> mailbox.put(this::close));
    }

    private void addHandlers(ChannelPipeline pipeline, URI uri) {
        pipeline.addLast(new HttpClientCodec())
                .addLast(new HttpObjectAggregator(64 * 1024))
                .addLast(new LifeWatch())
                .addLast(new WebSocketClientProtocolHandler(config(uri)))
                .addLast(new WebSocketFrameAggregator(MAX_FRAME))
                .addLast(new Handler());
    }

    private static WebSocketClientProtocolConfig config(URI uri) {
        return WebSocketClientProtocolConfig.newBuilder()
                .webSocketUri(uri)
                .version(WebSocketVersion.V13)
                .customHeaders(new DefaultHttpHeaders().set(HttpHeaderNames.USER_AGENT, Download.USER_AGENT))
                .maxFramePayloadLength(MAX_FRAME)
                .handshakeTimeoutMillis(Route.CONNECT_MILLIS)
                .build();
    }

    /**
     * Continues an open connection on an event loop that the owner's thread drives, so that a message needs no other thread. Name
     * resolution and the handshakes are over by then, so they never delay that thread.
     */
    public void moveTo(EventLoop ownersLoop) {
        final List<Runnable> operations = new ArrayList<>();
        deferred = operations;
        channel.deregister()
                .addListener(_ -> mailbox.put(() -> ownersLoop.register(channel).addListener(_ -> {
                    deferred = null;
                    operations.forEach(Runnable::run);
                })));
    }

    private void whenRegistered(Runnable operation) {
        if (deferred == null) {
            operation.run();
        } else {
            deferred.add(operation);
        }
    }

    /** Sends a text; where the connection is gone it is lost, and {@link Listener#onClosed} tells so. */
    public void send(CharSequence text) {
        write(new TextWebSocketFrame(ByteBufUtil.writeUtf8(ByteBufAllocator.DEFAULT, text)));
    }

    /** Asks the venue for a sign of life. */
    public void ping() {
        write(new PingWebSocketFrame());
    }

    private void write(WebSocketFrame frame) {
        whenRegistered(() -> channel.writeAndFlush(frame, channel.voidPromise()));
    }

    /** Closes it; {@link Listener#onClosed} is told at once, and nothing after it. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            whenRegistered(channel::close);
            listener.onClosed();
        }
    }

    private void tell(Runnable what) {
        enqueue(what);
        mailbox.wake();
    }

    private void enqueue(Runnable what) {
        final boolean isTaken = mailbox.offerWithoutWaking(() -> {
            if (!closed) {
                what.run();
            }
        });
        if (!isTaken) {
            channel.close();
        }
    }

    private void fail(Throwable cause) {
        final Failure failure = cause instanceof WebSocketClientHandshakeException refusal
                ? Failure.of(refusal.response())
                : Failure.of(cause);
        tell(() -> listener.onFailed(failure));
    }

    /** Netty answers pings by itself, and tells nobody of them, nor of pongs. */
    private final class LifeWatch extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof PingWebSocketFrame) {
                tell(listener::onPinged);
            } else if (message instanceof PongWebSocketFrame) {
                tell(listener::onPonged);
            }
            context.fireChannelRead(message);
        }
    }

    private final class Handler extends SimpleChannelInboundHandler<WebSocketFrame> {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event == WebSocketClientProtocolHandler.ClientHandshakeStateEvent.HANDSHAKE_COMPLETE) {
                tell(listener::onOpened);
            } else if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
                fail(handshake.cause());
            }
            super.userEventTriggered(context, event);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
            if (frame instanceof TextWebSocketFrame) {
                final ByteBuf content = frame.content();
                final byte[] text = ByteBufUtil.getBytes(content);
                enqueue(() -> listener.onText(text));
            }
        }

        /** The owner wakes once for all frames that were waiting in the socket, and a feed logs them as one batch. */
        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            mailbox.wake();
            context.fireChannelReadComplete();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            fail(cause);
            context.close();
        }
    }
}
