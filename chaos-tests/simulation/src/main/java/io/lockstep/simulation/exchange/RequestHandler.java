package io.lockstep.simulation.exchange;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A connection: answers requests over REST, and becomes a web socket where one is asked for. */
final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int FRAME_BYTES = 64 * 1024;

    private final StandIn exchange;
    private final PublicRest rest;

    RequestHandler(StandIn exchange, PublicRest rest) {
        this.exchange = exchange;
        this.rest = rest;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        for (final Session.Place place : Session.Place.values()) {
            if (place.path.equals(request.uri()) && request.headers().contains(HttpHeaderNames.UPGRADE)) {
                open(context, request, place);
                return;
            }
        }
        final PublicRest.Answer answer = rest.answer(request.uri(), System.nanoTime());
        final DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(answer.status()),
                Unpooled.copiedBuffer(answer.body(), StandardCharsets.UTF_8));
        response.headers()
                .setInt(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
                .setInt("X-MBX-USED-WEIGHT-1M", answer.usedWeight());
        if (answer.retryAfterSeconds() >= 0) {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, answer.retryAfterSeconds());
        }
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    private void open(ChannelHandlerContext context, FullHttpRequest request, Session.Place place) {
        final WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory(request.uri(), null, false, FRAME_BYTES).newHandshaker(request);
        handshaker.handshake(context.channel(), request).addListener(done -> {
            if (done.isSuccess()) {
                context.pipeline().addLast(new FrameHandler(exchange.open(place, context.channel())));
                context.pipeline().remove(this);
            }
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    private static final class FrameHandler extends SimpleChannelInboundHandler<WebSocketFrame> {
        private final Session session;

        FrameHandler(Session session) {
            this.session = session;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) throws IOException {
            final long nowNs = System.nanoTime();
            session.onMessage(nowNs);
            if (frame instanceof PongWebSocketFrame) {
                session.onPong(nowNs);
            } else if (frame instanceof PingWebSocketFrame) {
                context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
            } else if (frame instanceof TextWebSocketFrame) {
                final byte[] text = ByteBufUtil.getBytes(frame.content());
                session.onRequest(JSON.readTree(text, 0, text.length));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
