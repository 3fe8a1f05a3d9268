package io.lockstep.process.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends REST requests to a venue over keep-alive connections of a {@link Route}, so through the same proxy as its web sockets.
 * Each request gets exactly one response, through the mailbox. All state belongs to one event loop.
 */
public final class RestLink implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 5;

    /** Firewalls drop idle connections without notice. */
    private static final long IDLE_SECONDS = 30;

    private static final int MAX_BODY_BYTES = 64 * 1024 * 1024;

    /** Receives the response to a request. */
    @FunctionalInterface
    public interface Answer {
        /**
         * @param status 0 if there was no response
         * @param headers by name, ignoring case
         * @param body the cause of the failure if there was no response
         */
        void onAnswer(int status, Map<String, String> headers, String body);
    }

    private record Request(HttpMethod method, String target, Map<String, String> headers, String body, Answer answer) {}

    private final URI base;
    private final Route route;
    private final Mailbox mailbox;
    private final EventLoop loop;
    private final Set<Connection> open = new HashSet<>();
    private final Deque<Connection> idle = new ArrayDeque<>();
    private boolean isClosed;

    /** @param base {@code http://host:port} or {@code https://host} */
    public RestLink(URI base, Route route, Mailbox mailbox, EventLoopGroup group) {
        this.base = base;
        this.route = route;
        this.mailbox = mailbox;
        loop = group.next();
    }

    public void get(String pathAndQuery, Map<String, String> headers, Answer answer) {
        submit(HttpMethod.GET, pathAndQuery, headers, "", answer);
    }

    /** @param body empty if the parameters are in the query */
    public void post(String pathAndQuery, Map<String, String> headers, String body, Answer answer) {
        submit(HttpMethod.POST, pathAndQuery, headers, body, answer);
    }

    private void submit(
            HttpMethod method, String pathAndQuery, Map<String, String> headers, String body, Answer answer) {
        final Request request = new Request(method, URI.create(pathAndQuery).toASCIIString(), headers, body, answer);
        execute(() -> {
            final Connection connection = idle.pollLast();
            if (connection == null) {
                new Connection().connect(request);
            } else {
                connection.reuse(request);
            }
        });
    }

    private void execute(Runnable task) {
        if (!loop.isShuttingDown()) {
            loop.execute(task);
        }
    }

    @Override
    public void close() {
        execute(() -> {
            isClosed = true;
            List.copyOf(open).forEach(connection -> connection.fail("the client was closed"));
        });
    }

    /** Carries one request at a time. */
    private final class Connection extends SimpleChannelInboundHandler<FullHttpResponse> {
        private @Nullable Channel channel;
        private @Nullable Request request;
        private @Nullable Future<?> timeout;
        private boolean isReused;

        void connect(Request first) {
            request = first;
            if (isClosed) {
                fail("the client was closed");
                return;
            }
            open.add(this);
            failAfter(TIMEOUT_SECONDS);
            final ChannelFuture connecting = route.connect(
                    loop,
                    base,
                    pipeline ->
                            pipeline.addLast(new HttpClientCodec(), new HttpObjectAggregator(MAX_BODY_BYTES), this));
            channel = connecting.channel();
            connecting.addListener(future -> {
                if (future.isSuccess()) {
                    write(first);
                } else {
                    fail(Failure.of(future.cause()).reason());
                }
            });
        }

        void reuse(Request next) {
            request = next;
            isReused = true;
            failAfter(TIMEOUT_SECONDS);
            write(next);
        }

        private void failAfter(long seconds) {
            cancelTimeout();
            timeout = loop.schedule(() -> fail("no response within " + seconds + " s"), seconds, TimeUnit.SECONDS);
        }

        private void cancelTimeout() {
            if (timeout != null) {
                timeout.cancel(false);
            }
        }

        private void write(Request next) {
            final DefaultFullHttpRequest message =
                    new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, next.method, next.target);
            message.headers()
                    .set(
                            HttpHeaderNames.HOST,
                            base.getPort() < 0 ? base.getHost() : base.getHost() + ":" + base.getPort())
                    .set(HttpHeaderNames.USER_AGENT, Download.USER_AGENT);
            if (next.method.equals(HttpMethod.POST)) {
                HttpUtil.setContentLength(
                        message, message.content().writeCharSequence(next.body, StandardCharsets.UTF_8));
            }
            next.headers.forEach(message.headers()::set);
            if (channel != null) {
                final var _ = channel.writeAndFlush(message); // a failed write closes the channel
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            final Request answered = request;
            if (answered == null || response.decoderResult().isFailure()) {
                fail("the response is not HTTP, or incomplete");
                return;
            }
            request = null;
            final int status = response.status().code();
            final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            response.headers().forEach(header -> headers.putIfAbsent(header.getKey(), header.getValue()));
            final String body = response.content().toString(StandardCharsets.UTF_8);
            mailbox.put(() -> answered.answer.onAnswer(status, headers, body));
            if (HttpUtil.isKeepAlive(response)) {
                failAfter(IDLE_SECONDS);
                idle.addLast(this);
            } else {
                disconnect();
            }
        }

        /** A server may close an idle connection just as it is reused; a GET is safe to repeat. */
        private void onLost(String cause) {
            final Request lost = request;
            if (lost != null && isReused && lost.method.equals(HttpMethod.GET)) {
                request = null;
                new Connection().connect(lost);
            }
            fail(cause);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            onLost("the connection was closed without a response");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            onLost(Failure.of(cause).reason());
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
                final Failure failure = Failure.of(handshake.cause());
                fail((failure.isUntrusted() ? "its certificate is not trusted: " : "") + failure.reason());
            }
        }

        /** Ends the connection, and its request if it has one. */
        void fail(String cause) {
            final Request failed = request;
            request = null;
            disconnect();
            if (failed != null) {
                mailbox.put(() -> failed.answer.onAnswer(0, Map.of(), cause));
            }
        }

        private void disconnect() {
            cancelTimeout();
            open.remove(this);
            idle.remove(this);
            if (channel != null) {
                final var _ = channel.close();
            }
        }
    }
}
