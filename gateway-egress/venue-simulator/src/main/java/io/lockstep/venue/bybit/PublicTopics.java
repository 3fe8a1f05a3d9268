package io.lockstep.venue.bybit;

import static io.lockstep.venue.bybit.OrderRows.price;
import static io.lockstep.venue.bybit.OrderRows.size;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.face.BookChannel;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.Connection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Publishes trades at once, and books and tickers at Bybit's intervals. */
final class PublicTopics implements MarketTape.Listener {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Pattern NAME =
            Pattern.compile("(?:orderbook\\.(1|50|200|1000)|publicTrade|tickers)\\.([^.]+)");
    private static final Map<Integer, Integer> ROUNDS_BY_DEPTH = Map.of(1, 1, 50, 2, 200, 10, 1000, 20);
    private static final int TICKER_ROUNDS = 10;

    /** @param depth 0 unless it is a book */
    private record Key(String name, Listing listing, int depth) {}

    private final class Topic {
        private final Key key;
        private final BookChannel book;
        private final Set<Connection> subscribers = new LinkedHashSet<>();
        private List<String> published = List.of();
        private long bookNumber;
        private long bookSequence;

        Topic(Key key) {
            this.key = key;
            book = new BookChannel(venue, key.listing, key.depth);
        }

        void add(Connection connection) {
            published = List.of();
            if (key.depth > 1) {
                book.advance(message -> publishBook(subscribers, message));
                book.begin(message -> publishBook(Set.of(connection), message));
            }
            subscribers.add(connection);
        }

        void advance() {
            final PaperBook.Level bid = venue.book(key.listing).best(OrderSide.BUY);
            final PaperBook.Level ask = venue.book(key.listing).best(OrderSide.SELL);
            if (key.depth > 1) {
                book.advance(message -> publishBook(subscribers, message));
            } else if (key.depth == 1 && bid != null && ask != null) {
                publishIfChanged(MarketApi.book(key.listing, List.of(bid), List.of(ask))
                        .number("u", rounds)
                        .number("seq", ++sequence));
            } else if (key.name.startsWith("tickers")) {
                publishIfChanged(market.ticker(key.listing));
            }
        }

        private void publishIfChanged(Row data) {
            final List<String> values = data.values(Set.of("u", "seq"));
            if (!values.equals(published)) {
                published = values;
                publish(subscribers, "snapshot", data);
            }
        }

        private void publishBook(Set<Connection> to, BookChannel.Message message) {
            if (message.isSnapshot() || !faults.strikes(Fault.DEPTH_GAP)) {
                bookSequence = message.number() == bookNumber ? bookSequence : ++sequence;
                bookNumber = message.number();
                publish(
                        to,
                        message.isSnapshot() ? "snapshot" : "delta",
                        MarketApi.book(key.listing, message.bids(), message.asks())
                                .number("u", bookNumber)
                                .number("seq", bookSequence));
            }
        }

        private void publish(Set<Connection> to, String type, Json.Body data) {
            final byte[] text = new Row()
                    .put("topic", key.name)
                    .put("type", type)
                    .number("ts", venue.time().epochMs())
                    .object("data", data)
                    .bytes();
            to.forEach(connection -> connection.sendEvent(text));
        }
    }

    private final PaperVenue venue;
    private final MarketApi market;
    private final FaultPlan faults;
    private final Runnable onListener;
    private final Map<Key, Topic> topics = new LinkedHashMap<>();
    private boolean isRunning;
    private long rounds;

    /** The cross sequence. It starts from the clock, so that it also rises across a restart. */
    private long sequence;

    PublicTopics(PaperVenue venue, MarketApi market, FaultPlan faults, Runnable onListener) {
        this.venue = venue;
        this.market = market;
        this.faults = faults;
        this.onListener = onListener;
        sequence = TimeUnit.NANOSECONDS.toMicros(venue.time().epochNs());
        venue.listenToTape(this);
    }

    /** Validates a subscription or its end, and returns what applies it. */
    Runnable change(Connection connection, Market category, String name, boolean isOn) throws Refusal {
        final Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw BybitErrors.invalid("topic");
        }
        final Key key = new Key(
                name,
                venue.listings().require(category, parts.group(2)),
                parts.group(1) == null ? 0 : Integer.parseInt(parts.group(1)));
        return () -> {
            final Topic topic = topics.computeIfAbsent(key, Topic::new);
            if (isOn) {
                topic.add(connection);
                onListener.run();
            } else {
                topic.subscribers.remove(connection);
            }
            if (!isRunning) {
                everyRound();
            }
        };
    }

    void onClosed(Connection connection) {
        topics.values().forEach(topic -> topic.subscribers.remove(connection));
    }

    private void everyRound() {
        topics.values().removeIf(topic -> topic.subscribers.isEmpty());
        isRunning = !topics.isEmpty();
        if (isRunning) {
            venue.later(ROUND_NS, this::everyRound);
        }
        rounds++;
        for (final Topic topic : topics.values()) {
            if (rounds % ROUNDS_BY_DEPTH.getOrDefault(topic.key.depth, TICKER_ROUNDS) == 0) {
                topic.advance();
            }
        }
    }

    @Override
    public void onPrint(MarketTape tape, MarketTape.Print print) {
        final Listing listing = tape.listing();
        final Topic topic =
                topics.isEmpty() ? null : topics.get(new Key("publicTrade." + listing.symbol(), listing, 0));
        if (topic != null) {
            final Row trade = new Row()
                    .number("T", print.timeMs())
                    .put("s", listing.symbol())
                    .put("S", print.isBuyerMaker() ? "Sell" : "Buy")
                    .put("v", size(listing, print.lots()))
                    .put("p", price(listing, print.priceTicks()))
                    .put("i", OrderRows.uuid(print.tradeId()).toString())
                    .flag("BT", false);
            topic.publish(topic.subscribers, "snapshot", Row.array(List.of(trade)));
        }
    }
}
