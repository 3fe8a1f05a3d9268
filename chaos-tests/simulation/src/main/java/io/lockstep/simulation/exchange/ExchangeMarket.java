package io.lockstep.simulation.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.FrameSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Plays recorded or synthetic frames at their pace, and keeps each symbol's book. */
final class ExchangeMarket {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Takes what happened. */
    @FunctionalInterface
    interface Sink {
        /**
         * @param stream symbol and kind, without a speed: btcusdt@depth
         * @param data what the stream says, in JSON
         */
        void onEvent(Venue venue, String stream, String data);
    }

    private static final String DATA = "\"data\":";

    private final FrameSource source;
    private final Map<String, ExchangeBook> books = new ConcurrentHashMap<>();
    private long frames;
    private long startNs;
    private long firstTimeNs;

    /** @param source not yet stepped */
    ExchangeMarket(FrameSource source) {
        this.source = source;
    }

    /** Plays what comes before the first depth of so many symbols is known. */
    void start(long nowNs, int symbols) throws IOException {
        step();
        while (books.values().stream().filter(ExchangeBook::isKnown).count() < symbols) {
            play((_, _, _) -> {});
        }
        startNs = nowNs;
        firstTimeNs = source.timeNs();
    }

    /** Plays what is due. */
    void poll(long nowNs, Sink sink) throws IOException {
        while (source.timeNs() - firstTimeNs <= nowNs - startNs) {
            play(sink);
        }
    }

    private void step() throws IOException {
        if (!source.next()) {
            throw new IOException("the market data source of the stand-in exchange has ended");
        }
    }

    private void play(Sink sink) throws IOException {
        final byte[] bytes = source.bytes();
        if (source.kind() == FrameKind.DEPTH_SNAPSHOT) {
            final JsonNode body = JSON.readTree(bytes, 0, source.length());
            final long id = body.required("lastUpdateId").asLong();
            book(source.venue(), source.symbol()).apply(id, true, body.path("bids"), body.path("asks"));
        } else if (source.kind() == FrameKind.STREAM) {
            frames++;
            final String frame = new String(bytes, 0, source.length(), StandardCharsets.UTF_8);
            final JsonNode tree = JSON.readTree(bytes, 0, source.length());
            onFrame(source.venue(), frame, tree.path("stream").asText(), tree.path("data"), sink);
        }
        step();
    }

    private void onFrame(Venue venue, String frame, String name, JsonNode event, Sink sink) {
        final String[] words = name.split("@");
        final String data = frame.substring(frame.indexOf(DATA) + DATA.length(), frame.length() - 1);
        if (words[1].equals("depth")) {
            book(venue, words[0]).apply(event.required("u").asLong(), false, event.path("b"), event.path("a"));
        }
        if (venue == Venue.BINANCE_USDM && words[1].equals("trade")) {
            if (event.path("X").asText().equals("MARKET")) {
                sink.onEvent(venue, words[0] + "@aggTrade", aggregate(event));
            }
            return;
        }
        sink.onEvent(venue, words[0] + "@" + words[1], data);
    }

    /** USD-M documents trades only in sums: each is one of its own here. */
    private static String aggregate(JsonNode trade) {
        final String id = trade.path("t").asText();
        final String quantity = trade.path("q").asText();
        return "{\"e\":\"aggTrade\",\"E\":" + trade.path("E").asText() + ",\"s\":\""
                + trade.path("s").asText()
                + "\",\"a\":" + id + ",\"p\":\"" + trade.path("p").asText() + "\",\"q\":\"" + quantity + "\",\"nq\":\""
                + quantity + "\",\"f\":" + id + ",\"l\":" + id + ",\"T\":"
                + trade.path("T").asText() + ",\"m\":"
                + trade.path("m").asText() + ",\"st\":1}";
    }

    private ExchangeBook book(Venue venue, String symbol) {
        return books.computeIfAbsent(key(venue, symbol), _ -> new ExchangeBook());
    }

    private static String key(Venue venue, String symbol) {
        return venue + " " + symbol.toLowerCase(Locale.ROOT);
    }

    /** @return null for a symbol that is not traded */
    @Nullable
    ExchangeBook find(Venue venue, String symbol) {
        return books.get(key(venue, symbol));
    }

    /** Frames that were played. */
    long frames() {
        return frames;
    }

    /** The names of all books. */
    List<String> names() {
        return books.keySet().stream().sorted().toList();
    }
}
