package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The REST queries of a session. They run at the session's own time. */
final class BybitQueries implements AccountQueries {
    private static final VenueOrder.TradedFields TRADED =
            new VenueOrder.TradedFields("cumExecQty", "avgPrice", false, "createdTime", "updatedTime");
    private static final long WINDOW_MS = TimeUnit.DAYS.toMillis(7);

    /** A period ends this far in the future, in case the venue's clock is ahead. */
    private static final long AHEAD_MS = TimeUnit.MINUTES.toMillis(1);

    /** Without a cursor, the engine has a few hundred fills at most, so those that it lacks are among the latest. */
    private static final long FIRST_READ_MS = TimeUnit.DAYS.toMillis(90);

    private static final int FIRST_READ_FILLS = 5_000;
    private static final long ACCOUNT_WINDOW_MS = TimeUnit.DAYS.toMillis(2);
    private static final int ACCOUNT_PAGES = 500;

    /** If trades fill more pages of the transaction log, only the common types are read further back. */
    private static final int UNFILTERED_PAGES = 100;

    private static final List<String> BOOKING_TYPES = List.of(
            "SETTLEMENT",
            "TRANSFER_IN",
            "TRANSFER_OUT",
            "BONUS",
            "FEE_REFUND",
            "INTEREST",
            "CURRENCY_BUY",
            "CURRENCY_SELL",
            "CONVERT",
            "AIRDROP",
            "BONUS_RECOLLECT");

    private record Listed(VenueOrder order, BigDecimal filled, long createdMs) {
        static Listed read(FlatJson json, String p) throws IOException {
            return new Listed(
                    BybitDialect.order(json, p).withTraded(json, p, TRADED),
                    BybitDialect.amount(json, p + "cumExecQty"),
                    json.number(p + "createdTime"));
        }
    }

    private final BybitDialect dialect;
    private final BybitSession session;
    private final Collection<VenueShard> shards;

    /** @param shards a live view */
    BybitQueries(BybitDialect dialect, BybitSession session, Collection<VenueShard> shards) {
        this.dialect = dialect;
        this.session = session;
        this.shards = shards;
    }

    /** Every fill names its order, so the gateway never needs such a query. */
    static <T> VenueAnswer<T> notByNumber() {
        return new VenueAnswer.Unknown<>("Bybit's orders cannot be queried by number");
    }

    /** The real-time list forgets ended orders and the history lags, so an order is unknown only if both lack it. */
    void order(VenueShard shard, String name, Consumer<VenueAnswer<VenueOrder>> then) {
        final Runnable unknown =
                () -> then.accept(new VenueAnswer.Refused<>(Responses.UNKNOWN_ORDER, "Order does not exist"));
        find("order/realtime", shard, name, then, () -> find("order/history", shard, name, then, unknown));
    }

    private void find(
            String endpoint,
            VenueShard shard,
            String name,
            Consumer<VenueAnswer<VenueOrder>> then,
            Runnable otherwise) {
        final String query = dialect.about(shard) + "&orderLinkId=" + name;
        final Consumer<List<Listed>> onList = list -> list.stream()
                .filter(each -> each.order.clientOrderId().equals(name))
                .findFirst()
                .ifPresentOrElse(each -> confirmFills(query, each, then), otherwise);
        session.get(endpoint, query, body -> body.list("result.list", Listed::read), VenueAnswer.onOk(onList, then));
    }

    /** The execution list lags too. An end that was reported before its fills would let the engine order their quantity again. */
    private void confirmFills(String query, Listed listed, Consumer<VenueAnswer<VenueOrder>> then) {
        final VenueAnswer<VenueOrder> found = new VenueAnswer.Ok<>(listed.order);
        final boolean isBeyondWindow = session.venueMs() - listed.createdMs > WINDOW_MS - AHEAD_MS;
        if (listed.order.status() == VenueOrder.Status.OPEN || listed.filled.signum() == 0 || isBeyondWindow) {
            then.accept(found);
            return;
        }
        final Consumer<List<Map.Entry<String, BigDecimal>>> compare = fills -> {
            final BigDecimal sum = fills.stream().map(Map.Entry::getValue).reduce(BigDecimal.ZERO, BigDecimal::add);
            then.accept(
                    sum.compareTo(listed.filled) >= 0
                            ? found
                            : new VenueAnswer.Unknown<>("the order's fills are not listed yet"));
        };
        new Pages<>(
                        session,
                        "execution/list",
                        (json, p) ->
                                Optional.of(Map.entry(json.optional(p + "execId"), quantity(json, p, listed.filled))))
                .read(List.of(query + "&limit=100"), VenueAnswer.onOk(compare, then));
    }

    /** An unreadable fill must not hide its order. The gateway finds it among the trades, and then holds the order's end back. */
    private static BigDecimal quantity(FlatJson json, String p, BigDecimal ifUnreadable) {
        try {
            return BybitDialect.amount(json, p + "execQty");
        } catch (IOException _) {
            return ifUnreadable;
        }
    }

    /** Includes conditional orders. */
    @Override
    public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        Pages.skipping(
                        session,
                        "order/realtime",
                        Kind.OPEN_ORDER,
                        shard.symbol(),
                        (json, p) -> Optional.of(BybitDialect.openOrder(json, p)))
                .read(List.of(dialect.about(shard) + "&limit=50"), then);
    }

    @Override
    public void orders(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(notByNumber());
    }

    @Override
    public void latestOrders(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        history(symbol, "", then);
    }

    @Override
    public void latestStops(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        history(symbol, "&orderFilter=StopOrder", then);
    }

    private void history(String symbol, String filter, Consumer<VenueAnswer<List<PastOrder>>> then) {
        final FlatJson.Element<PastOrder> row =
                (json, p) -> new PastOrder(BybitDialect.openOrder(json, p), json.number(p + "createdTime"));
        session.get(
                "order/history",
                dialect.about(symbol) + filter + "&limit=50",
                body -> body.present(
                        "result.list",
                        (json, p) -> session.skipping().read(Kind.PAST_ORDER, symbol, () -> row.read(json, p))),
                then);
    }

    @Override
    public void trades(long nowNs, VenueShard shard, long fromNs, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        final boolean isFirst = fromNs <= 1;
        final long fromMs = isFirst ? session.venueMs() - FIRST_READ_MS : TimeUnit.NANOSECONDS.toMillis(fromNs);
        final FlatJson.Element<Optional<Execution>> fill = (json, p) -> Execution.listed(json, p, shard);
        final Consumer<VenueAnswer<List<Execution>>> sorted =
                VenueAnswer.map(fills -> oldestFirst(fills.stream(), fromNs), then);
        final List<String> windows = windows(dialect.about(shard) + "&limit=100", fromMs);
        final int enough = isFirst ? FIRST_READ_FILLS : Integer.MAX_VALUE;
        Pages.skipping(session, "execution/list", Kind.FILL, shard.symbol(), fill)
                .upTo(enough)
                .readConcurrently(windows, answer -> {
                    if (answer instanceof VenueAnswer.Ok<List<Execution>>(var fills) && fills.size() >= enough) {
                        // Only a read in order leaves no gap among the latest fills.
                        Pages.skipping(session, "execution/list", Kind.FILL, shard.symbol(), fill)
                                .upTo(enough)
                                .read(windows, sorted);
                    } else {
                        sorted.accept(answer);
                    }
                });
    }

    private static List<VenueTrade> oldestFirst(Stream<Execution> fills, long fromNs) {
        return fills.sorted(Execution.OLDEST_FIRST)
                .map(Execution::trade)
                .filter(trade -> trade.cursor() >= fromNs)
                .toList();
    }

    /** Short periods are read concurrently, because the funding of many positions fills a week with pages. */
    @Override
    public void accountTrades(
            long nowNs,
            List<VenueShard> wanted,
            long fromNs,
            Consumer<VenueAnswer<Map<Integer, List<VenueTrade>>>> then) {
        final long fromMs = fromNs == 0 ? session.venueMs() - FIRST_READ_MS : TimeUnit.NANOSECONDS.toMillis(fromNs);
        final Pages<Map.Entry<Integer, Execution>> pages =
                Pages.skipping(session, "execution/list", Kind.FILL, "", (json, p) -> {
                    for (final VenueShard shard : wanted) {
                        final Optional<Execution> fill = Execution.listed(json, p, shard);
                        if (fill.isPresent()) {
                            return Optional.of(Map.entry(shard.shardId(), fill.get()));
                        }
                    }
                    return Optional.empty();
                });
        final Consumer<List<Map.Entry<Integer, Execution>>> group = all -> {
            final Map<Integer, List<VenueTrade>> byShard = new HashMap<>();
            wanted.forEach(shard -> byShard.put(
                    shard.shardId(),
                    oldestFirst(
                            all.stream()
                                    .filter(each -> each.getKey() == shard.shardId())
                                    .map(Map.Entry::getValue),
                            fromNs)));
            then.accept(pages.isCut() ? new VenueAnswer.Unknown<>("too many fills") : new VenueAnswer.Ok<>(byShard));
        };
        pages.upToPages(ACCOUNT_PAGES)
                .readConcurrently(
                        windows("category=" + dialect.category + "&limit=100", fromMs, ACCOUNT_WINDOW_MS),
                        VenueAnswer.onOk(group, then));
    }

    @Override
    public void accountOrders(long nowNs, Consumer<VenueAnswer<List<ListedOrder>>> then) {
        final List<String> queries = shards.stream()
                .map(shard -> "category=" + dialect.category + "&limit=50"
                        + (shard.isSpot() ? "" : "&settleCoin=" + shard.settleAsset()))
                .distinct()
                .toList();
        Pages.skipping(
                        session,
                        "order/realtime",
                        Kind.OPEN_ORDER,
                        "",
                        (json, p) ->
                                Optional.of(new ListedOrder(json.text(p + "symbol"), BybitDialect.openOrder(json, p))))
                .read(queries, then);
    }

    @Override
    public int tradesAtOnce() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final long fromMs =
                Math.max(TimeUnit.NANOSECONDS.toMillis(fromNs), session.venueMs() + AHEAD_MS - WINDOW_MS + 1);
        final String all = "accountType=UNIFIED&limit=50";
        final Consumer<VenueAnswer<List<VenueBooking>>> sorted = VenueAnswer.map(
                found -> found.stream()
                        .sorted(Comparator.comparingLong(VenueBooking::venueTimeNs))
                        .toList(),
                then);
        final Pages<VenueBooking> log =
                Pages.skipping(session, "account/transaction-log", Kind.BOOKING, "", BybitHoldings::booking);
        log.upToPages(UNFILTERED_PAGES).read(windows(all, fromMs), answer -> {
            if (answer instanceof VenueAnswer.Ok && log.isCut()) {
                final List<String> byType = BOOKING_TYPES.stream()
                        .flatMap(type -> windows(all + "&type=" + type, fromMs).stream())
                        .toList();
                log.upToPages(Integer.MAX_VALUE).read(byType, sorted);
            } else {
                sorted.accept(answer);
            }
        });
    }

    /** One query for each seven days until now, the latest first. */
    private List<String> windows(String query, long fromMs) {
        return windows(query, fromMs, WINDOW_MS);
    }

    private List<String> windows(String query, long fromMs, long lengthMs) {
        final List<String> queries = new ArrayList<>();
        for (long endMs = session.venueMs() + AHEAD_MS; endMs >= fromMs; endMs -= lengthMs) {
            queries.add(query + "&startTime=" + Math.max(fromMs, endMs - lengthMs + 1) + "&endTime=" + endMs);
        }
        return queries;
    }

    @Override
    public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        session.get(
                "account/wallet-balance",
                "accountType=UNIFIED",
                body -> BybitHoldings.balances(body, dialect, session.skipping()),
                then);
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        final List<String> queries = shards.stream()
                .filter(shard -> !shard.isSpot())
                .map(shard -> "category=linear&limit=200&settleCoin=" + shard.settleAsset())
                .distinct()
                .toList();
        Pages.skipping(session, "position/list", Kind.POSITION, "", BybitHoldings::position)
                .read(queries, then);
    }

    /** Bybit sets the mode by symbol; this is that of the first shard. */
    @Override
    public void isHedging(long nowNs, Consumer<VenueAnswer<Boolean>> then) {
        if (dialect == BybitDialect.SPOT || shards.isEmpty()) {
            then.accept(new VenueAnswer.Ok<>(false));
        } else {
            session.get(
                    "position/list",
                    dialect.about(shards.iterator().next()),
                    body -> body.number("result.list.0.positionIdx") != 0,
                    then);
        }
    }

    @Override
    public void margin(long nowNs, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        BybitMargin.query(session, shard, then);
    }

    @Override
    public void setMargin(long nowNs, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        BybitMargin.set(session, shard, change, then);
    }

    @Override
    public void statement(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        Pages.skipping(
                        session,
                        "account/transaction-log",
                        Kind.BOOKING,
                        "",
                        (json, p) -> BybitHoldings.row(json, p, dialect.category))
                .read(windows("accountType=UNIFIED&limit=50", TimeUnit.NANOSECONDS.toMillis(fromNs)), then);
    }
}
