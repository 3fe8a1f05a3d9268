package io.lockstep.process.net;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Asks a venue for something public, once, over a connection of its own. For what is not asked often. */
public final class Download {
    /** Sent with every request to a venue. The paper venue recognises feeds and gateways by it. */
    public static final String USER_AGENT = "lockstep";

    /** The largest list of instruments has some ten million bytes. */
    private static final int MAX_BYTES = 64 * 1024 * 1024;

    private static final long TIMEOUT_SECONDS = 20;
    private static final String USED_WEIGHT = "X-MBX-USED-WEIGHT-1M";

    /** What came of it. */
    public static final class Answer {
        private final byte[] body;
        private final Failure failure;
        private final long usedWeight;

        Answer(byte[] body, Failure failure, long usedWeight) {
            this.body = body;
            this.failure = failure;
            this.usedWeight = usedWeight;
        }

        public boolean isGood() {
            return failure.status() == OK;
        }

        /** The answer's own bytes, not a copy. */
        public byte[] body() {
            return body;
        }

        /** Why it is not good. */
        public Failure failure() {
            return failure;
        }

        /** What the venue counted for this address in this minute; -1 where it does not say. */
        public long usedWeight() {
            return usedWeight;
        }

        private static Answer none(Failure failure) {
            return new Answer(new byte[0], failure, -1);
        }
    }

    private static final int OK = 200;

    private final Map<String, String> headers;
    private final Consumer<Answer> taker;
    private final AtomicBoolean isOver = new AtomicBoolean();

    private Download(Map<String, String> headers, Consumer<Answer> taker) {
        this.headers = headers;
        this.taker = taker;
    }

    /** @param taker is told once, on a thread of the group */
    public static void start(
            EventLoopGroup group, Route route, URI uri, Map<String, String> headers, Consumer<Answer> taker) {
        new Download(headers, taker).start(group, route, uri);
    }

    private void start(EventLoopGroup group, Route route, URI uri) {
        final ChannelFuture connecting = route.connect(
                group,
                uri,
                pipeline -> pipeline.addLast(new HttpClientCodec())
                        .addLast(new HttpContentDecompressor(0))
                        .addLast(new HttpObjectAggregator(MAX_BYTES))
                        .addLast(new Handler()));
        final Channel channel = connecting.channel();
        connecting.addListener(future -> {
            if (future.isSuccess()) {
                channel.closeFuture()
                        .addListener(_ -> end(Answer.none(
                                new Failure(0, -1, "the server closed the connection without a response"))));
                channel.writeAndFlush(request(uri), channel.voidPromise());
                final var _ = channel.eventLoop().schedule(() -> channel.close(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } else {
                end(Answer.none(Failure.of(future.cause())));
            }
        });
    }

    private DefaultFullHttpRequest request(URI uri) {
        final String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        final DefaultFullHttpRequest request =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, uri.getRawPath() + query);
        request.headers()
                .set(HttpHeaderNames.HOST, uri.getPort() < 0 ? uri.getHost() : uri.getHost() + ":" + uri.getPort())
                .set(HttpHeaderNames.USER_AGENT, USER_AGENT)
                .set(HttpHeaderNames.ACCEPT_ENCODING, HttpHeaderValues.GZIP)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        headers.forEach(request.headers()::set);
        return request;
    }

    private void end(Answer answer) {
        if (isOver.compareAndSet(false, true)) {
            taker.accept(answer);
        }
    }

    private final class Handler extends SimpleChannelInboundHandler<FullHttpResponse> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            end(new Answer(
                    ByteBufUtil.getBytes(response.content()),
                    Failure.of(response),
                    Failure.number(response.headers(), USED_WEIGHT)));
            context.close();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
                end(Answer.none(Failure.of(handshake.cause())));
            }
            super.userEventTriggered(context, event);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(Answer.none(Failure.of(cause)));
            context.close();
        }
    }
}
