package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.netty.util.ReferenceCountUtil;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A session's connections to the paper venue, without sockets. */
final class VirtualWire implements VenueWire {
    private static final int MAX_BYTES = 1 << 24;

    private record Link(EmbeddedChannel client, EmbeddedChannel server, Consumer<Object> reader) {}

    final List<String> requests = new ArrayList<>();
    /** Error codes by a part of the path. */
    final Map<String, Integer> rejections = new HashMap<>();

    /** Changes the body of a REST response, given the request's target. */
    BinaryOperator<String> tamper = (_, body) -> body;

    /** Changes a WebSocket message. */
    UnaryOperator<String> tamperEvent = text -> text;

    private final PaperRig rig;
    private final Listener session;
    private final List<Link> links = new ArrayList<>();
    private final Map<Channel, Link> sockets = new EnumMap<>(Channel.class);

    private String replacement = "";

    VirtualWire(PaperRig rig, Listener session) {
        this.rig = rig;
        this.session = session;
    }

    /** A placeholder such as |1| becomes the request's id. */
    void replaceNextResponse(String text) {
        replacement = text;
    }

    private boolean isReplaced(Consumer<String> response) {
        final String text = replacement;
        replacement = "";
        if (!text.isEmpty()) {
            rig.venue.later(0, () -> response.accept(text));
        }
        return !text.isEmpty();
    }

    private Link link(BiConsumer<EmbeddedChannel, Object> reader) {
        final EmbeddedChannel client = new EmbeddedChannel(new HttpClientCodec(), new HttpObjectAggregator(MAX_BYTES));
        final Link link = new Link(client, new EmbeddedChannel(), message -> reader.accept(client, message));
        rig.handlers.serve(link.server);
        links.add(link);
        return link;
    }

    @Override
    public void open(Channel channel, String path) {
        close(channel);
        final var handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                URI.create("ws://venue").resolve(path), WebSocketVersion.V13, null, false, null, MAX_BYTES);
        final Link link = link((client, message) -> {
            if (message instanceof TextWebSocketFrame text) {
                session.onText(rig.nowNs, channel, tamperEvent.apply(text.text()));
            } else if (message instanceof PingWebSocketFrame ping) {
                client.writeOutbound(new PongWebSocketFrame(ping.content().retain()));
                session.onPinged(rig.nowNs, channel);
            } else if (message instanceof FullHttpResponse response
                    && response.status().code() == 101) {
                handshaker.finishHandshake(client, response);
                session.onOpened(rig.nowNs, channel);
            }
        });
        sockets.put(channel, link);
        final var _ = handshaker.handshake(link.client);
    }

    @Override
    public void send(Channel channel, CharSequence text) {
        requests.add(text.toString());
        if (isReplaced(reply -> session.onText(
                rig.nowNs,
                channel,
                reply.replaceAll("\\|\\d\\|", text.toString().split("\"", -1)[3])))) {
            return;
        }
        Objects.requireNonNull(sockets.get(channel)).client.writeOutbound(new TextWebSocketFrame(text.toString()));
    }

    @Override
    public void close(Channel channel) {
        final Link link = sockets.remove(channel);
        if (link != null) {
            link.client.finishAndReleaseAll();
            link.server.finishAndReleaseAll();
        }
    }

    @Override
    public void close() {
        List.copyOf(sockets.keySet()).forEach(this::close);
    }

    @Override
    public void get(long id, String target, Map<String, String> headers) {
        request(id, HttpMethod.GET, target, headers, "");
    }

    @Override
    public void post(long id, String target, Map<String, String> headers, String body) {
        request(id, HttpMethod.POST, target, headers, body);
    }

    private void request(long id, HttpMethod method, String target, Map<String, String> headers, String body) {
        requests.add((target + " " + body).strip());
        if (isReplaced(reply -> session.onRest(rig.nowNs, id, RestAnswer.of(200, reply)))) {
            return;
        }
        for (final Map.Entry<String, Integer> each : rejections.entrySet()) {
            if (target.contains(each.getKey())) {
                final RestAnswer rejection =
                        RestAnswer.of(400, "{\"code\":" + each.getValue() + ",\"msg\":\"rejected\"}");
                rig.venue.later(0, () -> session.onRest(rig.nowNs, id, rejection));
                return;
            }
        }
        final var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, method, target);
        headers.forEach(request.headers()::set);
        HttpUtil.setContentLength(request, request.content().writeCharSequence(body, StandardCharsets.UTF_8));
        final Link link = link((client, message) -> {
            final FullHttpResponse response = (FullHttpResponse) message;
            client.finishAndReleaseAll();
            session.onRest(
                    rig.nowNs,
                    id,
                    new RestAnswer(
                            response.status().code(),
                            response.headers().getInt("X-MBX-USED-WEIGHT-1M", -1),
                            -1,
                            tamper.apply(target, response.content().toString(StandardCharsets.UTF_8))));
        });
        link.client.writeOutbound(request);
    }

    void poll() {
        links.removeIf(link -> !link.client.isOpen());
        for (final Link link : List.copyOf(links)) {
            for (Object message = link.client.readInbound(); message != null; message = link.client.readInbound()) {
                link.reader.accept(message);
                ReferenceCountUtil.release(message);
            }
            carry(link.client, link.server);
            carry(link.server, link.client);
        }
        if (sockets.values().stream().anyMatch(link -> !link.server.isOpen())) {
            session.onClosed(rig.nowNs, Channel.ORDERS);
        }
    }

    private void carry(EmbeddedChannel from, EmbeddedChannel to) {
        while (!from.outboundMessages().isEmpty()) {
            final Object bytes = from.readOutbound();
            rig.venue.later(rig.roundTripNs / 2, () -> {
                if (to.isOpen()) {
                    to.writeInbound(bytes);
                } else {
                    ReferenceCountUtil.release(bytes);
                }
            });
        }
    }
}
