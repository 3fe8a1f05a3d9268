package io.lockstep.benchmarks.data;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FrameKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The usual way on the JVM: each message becomes an object, numbers are BigDecimal, a book is two sorted maps. */
final class JacksonFeed {
    /** Any stream's message: what it does not have is null. */
    record Event(String s, BigDecimal p, BigDecimal q, Object b, Object a) {}

    /** A message of a combined stream. */
    record Message(String stream, Event data) {}

    /** An element of Bybit's data. */
    record BybitEvent(String s, BigDecimal p, BigDecimal v, List<List<String>> b, List<List<String>> a) {}

    record BybitMessage(String topic, String type, List<BybitEvent> data) {}

    /** The answer to a request for the depth. */
    record Snapshot(long lastUpdateId, List<List<BigDecimal>> bids, List<List<BigDecimal>> asks) {}

    private static final class Book {
        private final Map<BigDecimal, BigDecimal> bids = new TreeMap<>(Collections.reverseOrder());
        private final Map<BigDecimal, BigDecimal> asks = new TreeMap<>();
    }

    private final ObjectMapper mapper =
            new ObjectMapper().configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);
    private final ObjectReader messages = mapper.readerFor(Message.class);
    private final ObjectReader snapshots = mapper.readerFor(Snapshot.class);
    private final ObjectReader bybit =
            mapper.readerFor(BybitMessage.class).with(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY);
    private final Map<String, Book> books = new HashMap<>();
    private long levels;

    /** @return how many price levels there were */
    long read(List<FeedBench.Frame> frames) throws IOException {
        for (final FeedBench.Frame frame : frames) {
            if (frame.kind == FrameKind.DEPTH_SNAPSHOT) {
                final Snapshot snapshot = snapshots.readValue(frame.bytes);
                final Book book = book(frame.venue + frame.symbol);
                book.bids.clear();
                book.asks.clear();
                apply(snapshot.bids, book.bids);
                apply(snapshot.asks, book.asks);
            } else if (frame.venue == Venue.BYBIT_SPOT || frame.venue == Venue.BYBIT_LINEAR) {
                final BybitMessage message = bybit.readValue(frame.bytes);
                if (message.topic.startsWith("orderbook.200")) {
                    final BybitEvent event = message.data.getFirst();
                    final Book book = book(frame.venue + event.s);
                    apply(event.b, book.bids);
                    apply(event.a, book.asks);
                }
            } else {
                final Message message = messages.readValue(frame.bytes);
                if (message.data.b instanceof List<?> bids && message.data.a instanceof List<?> asks) {
                    final Book book = book(frame.venue + message.data.s);
                    apply(bids, book.bids);
                    apply(asks, book.asks);
                }
            }
        }
        return levels;
    }

    private Book book(String name) {
        return books.computeIfAbsent(name, _ -> new Book());
    }

    private void apply(List<?> changes, Map<BigDecimal, BigDecimal> side) {
        for (final Object change : changes) {
            final List<?> level = (List<?>) change;
            final BigDecimal price = new BigDecimal(String.valueOf(level.get(0)));
            final BigDecimal quantity = new BigDecimal(String.valueOf(level.get(1)));
            if (quantity.signum() == 0) {
                side.remove(price);
            } else {
                side.put(price, quantity);
            }
            levels++;
        }
    }
}
