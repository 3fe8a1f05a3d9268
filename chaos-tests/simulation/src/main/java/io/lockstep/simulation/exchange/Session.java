package io.lockstep.simulation.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.codecs.log.Venue;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A web socket of somebody who listens. What the documents do not allow is told, and the worst ends it. */
final class Session {
    /** Addresses of streams, and which names the documents have there. */
    enum Place {
        SPOT("/stream", Venue.BINANCE_SPOT, 5, "(depth|depth@100ms|bookTicker|trade|aggTrade)"),
        PUBLIC("/public/stream", Venue.BINANCE_USDM, 10, "(depth|depth@(100|500)ms|bookTicker)"),
        MARKET("/market/stream", Venue.BINANCE_USDM, 10, "(aggTrade|markPrice|markPrice@1s)");

        final String path;
        final Venue venue;
        private final int messagesPerSecond;

        @SuppressWarnings("ImmutableEnumChecker") // a pattern never changes
        private final Pattern names;

        Place(String path, Venue venue, int messagesPerSecond, String names) {
            this.path = path;
            this.venue = venue;
            this.messagesPerSecond = messagesPerSecond;
            this.names = Pattern.compile("[a-z0-9_]+@" + names);
        }
    }

    private static final int STREAMS_MAX = 1_024;
    private static final long PING_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PONG_NS = TimeUnit.SECONDS.toNanos(60);

    final Place place;
    final long openedNs;
    private final Channel channel;
    private final Consumer<String> violations;

    /** What is wanted, by the name without a speed. */
    private final Map<String, String> wanted = new HashMap<>();

    private boolean isMute;
    private long second;
    private int messages;
    private long pingedNs;
    private long pongedNs;

    Session(Place place, Channel channel, long nowNs, Consumer<String> violations) {
        this.place = place;
        this.channel = channel;
        this.violations = violations;
        openedNs = nowNs;
        pingedNs = nowNs;
        pongedNs = nowNs;
    }

    /** Anything that the client says counts, also pings and pongs. */
    void onMessage(long nowNs) {
        final long now = TimeUnit.NANOSECONDS.toSeconds(nowNs);
        messages = now == second ? messages + 1 : 1;
        second = now;
        if (messages > place.messagesPerSecond) {
            violate("more than " + place.messagesPerSecond + " messages in a second");
        }
    }

    void onPong(long nowNs) {
        pongedNs = nowNs;
    }

    void onRequest(JsonNode request) {
        final JsonNode names = request.path("params");
        if (!request.path("method").asText().equals("SUBSCRIBE")) {
            violate("asks for " + request);
            return;
        }
        for (final JsonNode each : names) {
            final String name = each.asText();
            if (!place.names.matcher(name).matches()) {
                violate("wants " + name + ", which is not documented for that path");
                return;
            }
            final String[] words = name.split("@");
            wanted.put(words[0] + "@" + words[1], name);
        }
        if (wanted.size() > STREAMS_MAX) {
            violate("wants " + wanted.size() + " streams");
            return;
        }
        send("{\"result\":null,\"id\":" + request.path("id").asText() + "}");
    }

    private void violate(String what) {
        violations.accept(place.path + " " + what);
        close();
    }

    void onEvent(String stream, String data) {
        final String name = wanted.get(stream);
        if (name != null && !isMute) {
            send("{\"stream\":\"" + name + "\",\"data\":" + data + "}");
        }
    }

    void send(String text) {
        channel.writeAndFlush(new TextWebSocketFrame(text), channel.voidPromise());
    }

    void tend(long nowNs) {
        if (nowNs - pongedNs > PONG_NS) {
            violate("does not answer pings");
        } else if (nowNs - pingedNs > PING_NS) {
            pingedNs = nowNs;
            channel.writeAndFlush(new PingWebSocketFrame(), channel.voidPromise());
        }
    }

    /** From here on it answers pings, and says nothing else. */
    void mute() {
        isMute = true;
    }

    void close() {
        channel.close();
    }
}
