package io.lockstep.edge.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles one connection's requests in order, passing each to the API or the static files. Every invalid request gets a problem. */
final class HttpHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpHandler.class);
    private static final String BEARER = "Bearer ";
    private static final String STREAM = "/v1/stream";
    private static final Pattern DYNAMIC = Pattern.compile("/health|/(?:v1|oidc|\\.well-known)(?:/.*)?");
    private static final int FRAME_LENGTH = 16 * 1024;
    private static final Pattern GZIP =
            Pattern.compile("(?i)(?:^|,)\\s*gzip\\s*(?:;\\s*q=(?!0(?:\\.0*)?\\s*(?:,|$))[0-9.]+\\s*)?(?:,|$)");
    private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})$");

    /** Scripts, styles and data come from here and nowhere else, and no other page may show this one. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; manifest-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

    private final Endpoint endpoint;
    private final StaticFiles files;
    private final Executor workers;
    private final OriginCheck originCheck;
    private final ForwardedFor forwardedFor;
    private RequestTimeoutHandler timeouts = new RequestTimeoutHandler();

    HttpHandler(
            Endpoint endpoint,
            StaticFiles files,
            Executor workers,
            OriginCheck originCheck,
            ForwardedFor forwardedFor) {
        this.endpoint = endpoint;
        this.files = files;
        this.workers = workers;
        this.originCheck = originCheck;
        this.forwardedFor = forwardedFor;
    }

    void setTimeouts(RequestTimeoutHandler newTimeouts) {
        timeouts = newTimeouts;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest http) {
        timeouts.onRequest();
        context.channel().config().setAutoRead(false);
        final boolean isKept =
                HttpUtil.isKeepAlive(http) && http.decoderResult().isSuccess();
        String path = "";
        try {
            if (http.decoderResult().isFailure()) {
                throw malformed(http.decoderResult().cause());
            }
            originCheck.check(http.headers());
            final Request request = request(context, http, ByteBufUtil.getBytes(http.content()), forwardedFor);
            path = request.path();
            if (path.equals(STREAM)) {
                stream(context, http, request);
            } else if (DYNAMIC.matcher(path).matches()) {
                workers.execute(() -> write(context, answer(request), isKept));
            } else {
                final boolean takesGzip = acceptsGzip(http.headers());
                final String known = http.headers().get(HttpHeaderNames.IF_NONE_MATCH, "");
                write(context, files.answer(request, takesGzip, known), isKept);
            }
        } catch (Problem e) {
            write(context, e.answer(path), isKept);
        }
    }

    /** Accept-Encoding is a list, in which a weight of 0 excludes an encoding. */
    private static boolean acceptsGzip(HttpHeaders headers) {
        return headers.getAll(HttpHeaderNames.ACCEPT_ENCODING).stream()
                .anyMatch(line -> GZIP.matcher(line).find());
    }

    private static Problem malformed(Throwable cause) {
        return cause instanceof TooLongHttpHeaderException || cause instanceof TooLongHttpLineException
                ? new Problem(ProblemType.HEAD_TOO_LARGE, "the URL exceeds 4 KB or the headers exceed 16 KB")
                : new Problem(ProblemType.MALFORMED_REQUEST, "the request line or a header is not valid HTTP");
    }

    private Response answer(Request request) {
        try {
            return endpoint.answer(request);
        } catch (Problem e) {
            return e.answer(request.path());
        } catch (RuntimeException e) {
            LOG.error("{} {} failed", request.method(), request.path(), e);
            return new Problem(ProblemType.BROKEN, "the edge could not process the request").answer(request.path());
        }
    }

    static Request request(ChannelHandlerContext context, HttpRequest http, byte[] body, ForwardedFor forwardedFor) {
        final HttpHeaders headers = http.headers();
        final Map<String, String> query = new HashMap<>();
        final String path;
        try {
            final QueryStringDecoder address = new QueryStringDecoder(http.uri());
            path = address.rawPath();
            for (final Map.Entry<String, List<String>> each :
                    address.parameters().entrySet()) {
                query.put(each.getKey(), each.getValue().getLast());
            }
        } catch (IllegalArgumentException e) {
            throw new Problem(ProblemType.MALFORMED_REQUEST, "the URL has an invalid percent-encoding");
        }
        final String authorization = headers.get(HttpHeaderNames.AUTHORIZATION, "");
        final String peer = ((InetSocketAddress) context.channel().remoteAddress())
                .getAddress()
                .getHostAddress();
        final Matcher named = PORT.matcher(headers.get(HttpHeaderNames.HOST, ""));
        final int port = named.find()
                ? Integer.parseInt(named.group(1))
                : ((InetSocketAddress) context.channel().localAddress()).getPort();
        return new Request(
                http.method().equals(HttpMethod.HEAD) ? "GET" : http.method().name(), // the codec omits the body
                path,
                query,
                cookies(headers),
                authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                        ? authorization.substring(BEARER.length()).strip()
                        : null,
                headers.get("Idempotency-Key"),
                "true".equals(headers.get(Request.NEW_KEY)),
                forwardedFor.client(peer, headers.getAll("X-Forwarded-For")),
                port,
                body);
    }

    private static Map<String, String> cookies(HttpHeaders headers) {
        final Map<String, String> cookies = new HashMap<>();
        for (final String line : headers.getAll(HttpHeaderNames.COOKIE)) {
            for (final Cookie cookie : ServerCookieDecoder.LAX.decode(line)) {
                cookies.putIfAbsent(cookie.name(), cookie.value());
            }
        }
        return cookies;
    }

    private void stream(ChannelHandlerContext context, FullHttpRequest http, Request request) {
        final boolean isCompressed =
                PerMessageDeflate.isOffered(http.headers().getAll(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS));
        final ChannelHandler stream = endpoint.stream(request, isCompressed);
        final WebSocketServerHandshaker handshaker = http.headers()
                        .containsValue(HttpHeaderNames.UPGRADE, "websocket", true)
                ? new WebSocketServerHandshakerFactory(STREAM, null, isCompressed, FRAME_LENGTH).newHandshaker(http)
                : null;
        if (handshaker == null || !http.method().equals(HttpMethod.GET)) {
            throw new Problem(ProblemType.MALFORMED_REQUEST, "the request is not a WebSocket handshake")
                    .withRemedy("Open /v1/stream with a WebSocket client.");
        }
        final HttpHeaders agreed = new DefaultHttpHeaders();
        if (isCompressed) {
            agreed.set(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS, PerMessageDeflate.ACCEPTED);
        }
        handshaker
                .handshake(context.channel(), http, agreed, context.newPromise())
                .addListener(done -> {
                    if (done.isSuccess()) {
                        context.pipeline().remove(timeouts);
                        context.pipeline().replace(this, "stream", stream);
                        context.channel().config().setAutoRead(true);
                    } else {
                        context.close();
                    }
                });
    }

    private void write(ChannelHandlerContext context, Response answer, boolean isKept) {
        final FullHttpResponse response = response(answer);
        HttpUtil.setKeepAlive(response, isKept);
        context.writeAndFlush(response).addListener(done -> {
            if (isKept && done.isSuccess()) {
                timeouts.onAnswered(context);
                context.channel().config().setAutoRead(true);
            } else {
                context.close();
            }
        });
    }

    private static FullHttpResponse response(Response answer) {
        final FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(answer.status()),
                Unpooled.wrappedBuffer(answer.body()));
        final HttpHeaders headers = response.headers();
        headers.set(HttpHeaderNames.CONTENT_TYPE, answer.type());
        headers.set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        headers.set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        answer.headers().forEach(headers::set);
        HttpUtil.setContentLength(response, answer.body().length);
        return response;
    }

    static void writeAndClose(ChannelHandlerContext context, Response answer) {
        context.writeAndFlush(response(answer)).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event != timeouts) {
            context.fireUserEventTriggered(event);
        } else if (timeouts.isReading()) {
            writeAndClose(
                    context, new Problem(ProblemType.TOO_SLOW, "the request was not complete after 10 s").answer(""));
        } else {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a connection failed: {}", cause.toString());
        context.close();
    }
}
