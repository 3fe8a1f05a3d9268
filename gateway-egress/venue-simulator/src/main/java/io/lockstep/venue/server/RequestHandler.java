package io.lockstep.venue.server;

import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.request.Parameters;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Takes HTTP requests apart, and turns those that ask for it into web sockets. On Netty's thread. */
final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final int FRAME_BYTES = 64 * 1024;

    private final MarketRouter router;
    private final Connection connection;

    RequestHandler(MarketRouter router, Connection connection) {
        this.router = router;
        this.connection = connection;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (!request.decoderResult().isSuccess()) {
            refuse(VenueError.ILLEGAL_CHARACTERS);
            return;
        }
        try {
            handle(router.route(request, context.channel()), context, request);
        } catch (Refusal refusal) {
            refuse(refusal.error());
        }
    }

    private void handle(VenueHandlers server, ChannelHandlerContext context, FullHttpRequest request) {
        server.track(context.channel());
        if (server.blockedStatus() != 0) {
            refuse(new VenueError(
                    0,
                    server.blockedStatus() == HttpResponseStatus.SERVICE_UNAVAILABLE.code()
                            ? "Under maintenance."
                            : "Service unavailable from a restricted location.",
                    server.blockedStatus()));
        } else if ("websocket".equalsIgnoreCase(request.headers().get(HttpHeaderNames.UPGRADE))) {
            openWebSocket(server, context, request);
        } else {
            final Face face = server.face(new QueryStringDecoder(request.uri()).path());
            if (face == null) {
                ask(server, request);
            } else {
                ask(server, face, request);
            }
        }
    }

    private void ask(VenueHandlers server, Face face, FullHttpRequest request) {
        final Map<String, String> headers = new HashMap<>();
        request.headers().forEach(header -> headers.put(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        final Face.Request asked = new Face.Request(
                request.method().name(),
                request.uri(),
                headers,
                request.content().toString(StandardCharsets.UTF_8));
        if (!server.onRequest(face, connection, asked)) {
            connection.cut();
        }
    }

    private void ask(VenueHandlers server, FullHttpRequest request) {
        final Parameters parameters = new Parameters();
        final String body = request.content().toString(StandardCharsets.UTF_8);
        final String path;
        final String rawQuery;
        try {
            final QueryStringDecoder query = new QueryStringDecoder(request.uri());
            path = query.path();
            rawQuery = query.rawQuery();
            putAll(parameters, query.parameters());
            putAll(parameters, new QueryStringDecoder(body, false).parameters());
        } catch (Refusal refusal) {
            refuse(refusal.error());
            return;
        } catch (IllegalArgumentException _) {
            refuse(VenueError.ILLEGAL_CHARACTERS); // a percent sign without its digits
            return;
        }
        final String apiKey = request.headers().get("X-MBX-APIKEY", "");
        final boolean isTaken = server.onRequest(
                connection, new RestApi.Request(request.method().name(), path, parameters, apiKey, rawQuery, body));
        if (!isTaken) {
            refuse(VenueError.SERVER_BUSY);
        }
    }

    private static void putAll(Parameters parameters, Map<String, List<String>> values) throws Refusal {
        for (final Map.Entry<String, List<String>> each : values.entrySet()) {
            for (final String value : each.getValue()) {
                parameters.put(each.getKey(), value);
            }
        }
    }

    private void refuse(VenueError error) {
        connection.refuse(error.httpStatus(), Json.bytes(CommonJson.error(error)));
    }

    private void openWebSocket(VenueHandlers server, ChannelHandlerContext context, FullHttpRequest request) {
        final WebSocketHandler.Target target = server.target(connection, request.uri());
        if (target == null) {
            refuse(VenueError.NO_SUCH_PATH);
            return;
        }
        final WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory(request.uri(), null, false, FRAME_BYTES).newHandshaker(request);
        if (handshaker == null) {
            WebSocketServerHandshakerFactory.sendUnsupportedVersionResponse(context.channel());
            return;
        }
        handshaker.handshake(context.channel(), request).addListener(done -> {
            if (done.isSuccess()) {
                context.pipeline()
                        .addLast(new WebSocketFrameAggregator(FRAME_BYTES))
                        .addLast(new WebSocketHandler(target));
                context.pipeline().remove(this);
                target.onOpened();
            } else {
                context.close();
            }
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
