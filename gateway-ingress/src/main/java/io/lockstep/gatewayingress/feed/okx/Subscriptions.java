package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.gatewayingress.feed.FeedInstrument;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** What is said to OKX so that it tells an instrument's market, and the notice that it is about to go. */
final class Subscriptions {
    /** A request may have 64 kilobytes. */
    private static final int CHANNELS_PER_REQUEST = 200;

    /** A connection ends soon for an upgrade of the service. */
    private static final String FAREWELL = "\"code\":\"64008\"";

    private static final int NOTICE_BYTES_MAX = 512;

    private Subscriptions() {}

    static List<String> all(List<FeedInstrument> instruments) {
        final List<String> channels = instruments.stream()
                .flatMap(instrument -> kinds(instrument).map(kind -> channel(kind, instrument)))
                .toList();
        final List<String> requests = new ArrayList<>();
        for (int from = 0; from < channels.size(); from += CHANNELS_PER_REQUEST) {
            requests.add(request(
                    "subscribe", channels.subList(from, Math.min(channels.size(), from + CHANNELS_PER_REQUEST))));
        }
        return requests;
    }

    /** A subscription to a book begins with a snapshot. */
    static List<String> again(FeedInstrument instrument) {
        final List<String> book = List.of(channel(StreamKind.DEPTH, instrument));
        return List.of(request("unsubscribe", book), request("subscribe", book));
    }

    /** In few requests, because a connection has only 480 an hour. Marks are published only once the funding rate is known. */
    static List<String> renew(List<FeedInstrument> instruments) {
        return instruments.stream()
                .flatMap(instrument -> kinds(instrument)
                        .filter(kind -> kind == StreamKind.DEPTH || kind == StreamKind.FUNDING)
                        .map(kind -> channel(kind, instrument)))
                .gather(Gatherers.windowFixed(CHANNELS_PER_REQUEST))
                .flatMap(some -> Stream.of(request("unsubscribe", some), request("subscribe", some)))
                .toList();
    }

    private static Stream<StreamKind> kinds(FeedInstrument instrument) {
        return switch (instrument.venue()) {
            case OKX_SPOT -> Stream.of(StreamKind.DEPTH, StreamKind.QUOTE, StreamKind.TRADE);
            case OKX_SWAP ->
                Stream.of(StreamKind.DEPTH, StreamKind.QUOTE, StreamKind.TRADE, StreamKind.MARK, StreamKind.FUNDING);
            default -> Stream.of(StreamKind.DEPTH, StreamKind.QUOTE, StreamKind.TRADE, StreamKind.MARK);
        };
    }

    private static String request(String operation, List<String> channels) {
        return "{\"op\":\"" + operation + "\",\"args\":[" + String.join(",", channels) + "]}";
    }

    private static String channel(StreamKind kind, FeedInstrument instrument) {
        return "{\"channel\":\"" + kind.channel() + "\",\"instId\":\"" + instrument.symbol() + "\"}";
    }

    /** Whether a frame says that the connection will be closed soon. */
    static boolean isFarewell(byte[] frame) {
        return frame.length > 2
                && frame.length < NOTICE_BYTES_MAX
                && frame[frame.length - 1] == '}'
                && frame[2] == 'e'
                && new String(frame, StandardCharsets.UTF_8).contains(FAREWELL);
    }
}
