package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.BookChannel;
import io.lockstep.venue.face.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The market, told to whoever subscribed. Trades are told at once, the best prices every ten milliseconds where they changed,
 * the rest more rarely, as at OKX.
 */
final class PublicChannels implements MarketTape.Listener {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Levels of the channels that tell what changed of a book, and every how many rounds. */
    private static final Map<String, int[]> BOOKS = Map.of(
            "books", new int[] {400, 10}, "books-l2-tbt", new int[] {400, 1}, "books50-l2-tbt", new int[] {50, 1});

    /** Every how many rounds the others are told, where they changed. */
    private static final Map<String, Integer> OTHERS = Map.of(
            "bbo-tbt", 1, "books5", 10, "tickers", 10, "mark-price", 20, "funding-rate", 3_000, "instruments", 100);

    private static final String TRADES = "trades";

    static final Set<String> NAMES = Set.of(
            "books",
            "books-l2-tbt",
            "books50-l2-tbt",
            "bbo-tbt",
            "books5",
            "tickers",
            "mark-price",
            "funding-rate",
            "instruments",
            TRADES);

    private record Channel(String name, Instrument instrument) {}

    /** @param arg as it was subscribed to */
    private record Subscription(Session session, Args arg) {}

    private final PaperVenue venue;
    private final Instruments instruments;
    private final MarketRows rows;
    private final Runnable onListener;
    private final Map<Channel, List<Subscription>> subscriptions = new LinkedHashMap<>();
    private final Map<Channel, BookChannel> books = new HashMap<>();

    /** What was last told, without the time. */
    private final Map<Channel, List<String>> told = new HashMap<>();

    private final Map<Channel, Long> fundingTimesNs = new HashMap<>();
    private boolean isRunning;
    private long rounds;

    /** @param onListener runs when somebody listens */
    PublicChannels(PaperVenue venue, Instruments instruments, MarketRows rows, Runnable onListener) {
        this.venue = venue;
        this.instruments = instruments;
        this.rows = rows;
        this.onListener = onListener;
        venue.listenToTape(this);
    }

    /** @return tells what there is: all but trades begin with it */
    Runnable subscribe(Session session, Args arg) throws Refusal {
        final String name = arg.text("channel");
        final List<Instrument> wanted =
                name.equals("instruments") ? instruments.wanted(arg) : List.of(instruments.require(arg));
        return () -> {
            for (final Instrument instrument : wanted) {
                final Channel channel = new Channel(name, instrument);
                final Subscription subscription = new Subscription(session, arg);
                final List<Subscription> listeners = subscriptions.computeIfAbsent(channel, _ -> new ArrayList<>());
                if (!listeners.contains(subscription)) {
                    listeners.add(subscription);
                    begin(channel, subscription);
                }
            }
            onListener.run();
            if (!isRunning) {
                isRunning = true;
                venue.later(ROUND_NS, this::everyRound);
            }
        };
    }

    /** Each begins with what there is. */
    private void begin(Channel channel, Subscription subscription) {
        final int[] book = BOOKS.get(channel.name);
        if (book != null) {
            books.computeIfAbsent(channel, _ -> new BookChannel(venue, channel.instrument.listing(), book[0]))
                    .begin(message -> tellBook(channel, List.of(subscription), message));
        } else if (!channel.name.equals(TRADES) && isKnown(channel)) {
            final Row row = row(channel);
            told.putIfAbsent(channel, values(row));
            tell(subscription, "", row);
        }
    }

    void unsubscribe(Session session, Args arg) {
        subscriptions.values().forEach(each -> each.removeIf(one -> one.session == session && one.arg.equals(arg)));
        forget();
    }

    void onClosed(Session session) {
        subscriptions.values().forEach(each -> each.removeIf(one -> one.session == session));
        forget();
    }

    private void forget() {
        subscriptions.values().removeIf(List::isEmpty);
        books.keySet().retainAll(subscriptions.keySet());
        told.keySet().retainAll(subscriptions.keySet());
    }

    @Override
    public void onPrint(MarketTape tape, MarketTape.Print print) {
        final Instrument instrument = instruments.of(tape.listing());
        if (instrument == null) {
            return;
        }
        final List<Subscription> listeners = subscriptions.get(new Channel(TRADES, instrument));
        if (listeners != null) {
            final Row row =
                    MarketRows.trade(instrument, print).put("count", "1").number("seqId", print.tradeId());
            listeners.forEach(each -> tell(each, "", row));
        }
    }

    private void everyRound() {
        isRunning = !subscriptions.isEmpty();
        if (isRunning) {
            venue.later(ROUND_NS, this::everyRound);
        }
        rounds++;
        for (final Map.Entry<Channel, List<Subscription>> each : subscriptions.entrySet()) {
            final Channel channel = each.getKey();
            final int[] book = BOOKS.get(channel.name);
            if (book != null && rounds % book[1] == 0) {
                Objects.requireNonNull(books.get(channel))
                        .advance(message -> tellBook(channel, each.getValue(), message));
            } else if (book == null && (!told.containsKey(channel) || isTime(channel))) {
                advance(channel, each.getValue());
            }
        }
    }

    /** OKX no longer computes the checksum. */
    private void tellBook(Channel channel, List<Subscription> listeners, BookChannel.Message message) {
        final Row row = MarketRows.sides(channel.instrument, message.asks(), message.bids())
                .put("ts", venue.time().epochMs())
                .number("checksum", 0)
                .number("prevSeqId", message.isSnapshot() ? -1 : message.number() - 1)
                .number("seqId", message.number());
        listeners.forEach(listener -> tell(listener, message.isSnapshot() ? "snapshot" : "update", row));
    }

    private boolean isTime(Channel channel) {
        return takeNewFundingTime(channel) || rounds % OTHERS.getOrDefault(channel.name, Integer.MAX_VALUE) == 0;
    }

    /** A payment that {@code funding-in} brings forward can be over before the channel's next regular message. */
    private boolean takeNewFundingTime(Channel channel) {
        final PaperMark mark =
                channel.name.equals("funding-rate") ? venue.funding().mark(channel.instrument.listing()) : null;
        return mark != null && !Objects.equals(fundingTimesNs.put(channel, mark.nextFundingNs()), mark.nextFundingNs());
    }

    private static List<String> values(Row row) {
        return row.values(Set.of("ts", "seqId"));
    }

    private void advance(Channel channel, List<Subscription> listeners) {
        if (channel.name.equals(TRADES) || !isKnown(channel)) {
            return;
        }
        final Row row = row(channel);
        final List<String> values = values(row);
        if (!values.equals(told.put(channel, values))) {
            listeners.forEach(listener -> tell(listener, "", row));
        }
    }

    private boolean isKnown(Channel channel) {
        return switch (channel.name) {
            case "mark-price", "funding-rate" -> venue.funding().mark(channel.instrument.listing()) != null;
            case "bbo-tbt", "books5" -> venue.book(channel.instrument.listing()).best(OrderSide.BUY) != null;
            default -> true;
        };
    }

    private Row row(Channel channel) {
        final Instrument instrument = channel.instrument;
        final PaperBook book = venue.book(instrument.listing());
        return switch (channel.name) {
            case "bbo-tbt" ->
                dated(MarketRows.sides(
                        instrument,
                        MarketRows.best(book.best(OrderSide.SELL)),
                        MarketRows.best(book.best(OrderSide.BUY))));
            case "books5" ->
                dated(MarketRows.sides(instrument, MarketRows.asks(book, 5), MarketRows.bids(book, 5))
                        .put("instId", instrument.instId()));
            case "tickers" -> rows.ticker(instrument);
            case "mark-price" -> rows.mark(instrument);
            case "funding-rate" -> rows.funding(instrument);
            case "instruments" -> rows.instrument(instrument);
            default -> throw new IllegalStateException(channel.name);
        };
    }

    private Row dated(Row row) {
        return row.put("ts", venue.time().epochMs()).number("seqId", rounds);
    }

    /** @param action empty for channels that tell all there is */
    private void tell(Subscription subscription, String action, Json.Body data) {
        final Row arg = new Row();
        subscription.arg.values().forEach(arg::put);
        final Row row = new Row().object("arg", arg);
        subscription.session.touch(venue.time().monotonicNs());
        subscription
                .session
                .connection()
                .sendEvent((action.isEmpty() ? row : row.put("action", action))
                        .list("data", List.of(data))
                        .bytes());
    }
}
