package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The REST queries of a session. They run at the session's own time. */
final class BybitQueries implements AccountQueries {
    private static final long WINDOW_MS = TimeUnit.DAYS.toMillis(7);

    /** A period ends this far in the future, in case the venue's clock is ahead. */
    private static final long AHEAD_MS = TimeUnit.MINUTES.toMillis(1);

    /** Without a cursor, the engine has a few hundred fills at most, so those that it lacks are among the latest. */
    private static final long FIRST_READ_MS = TimeUnit.DAYS.toMillis(90);

    private static final int FIRST_READ_FILLS = 5_000;

    /** Further back, trades fill many pages of the transaction log, so the other types are queried one by one. */
    private static final long SHORT_LOG_MS = TimeUnit.HOURS.toMillis(1);

    private static final List<String> BOOKING_TYPES = List.of(
            "SETTLEMENT",
            "TRANSFER_IN",
            "TRANSFER_OUT",
            "BONUS",
            "FEE_REFUND",
            "INTEREST",
            "CURRENCY_BUY",
            "CURRENCY_SELL");

    private record Listed(VenueOrder order, BigDecimal filled, long createdMs) {
        static Listed read(FlatJson json, String p) throws IOException {
            return new Listed(
                    BybitDialect.order(json, p),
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
                        (json, p) -> Optional.of(
                                Map.entry(json.text(p + "execId"), BybitDialect.amount(json, p + "execQty"))))
                .read(List.of(query + "&limit=100"), VenueAnswer.onOk(compare, then));
    }

    /** Includes conditional orders. */
    @Override
    public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        new Pages<>(session, "order/realtime", (json, p) -> Optional.of(BybitDialect.openOrder(json, p)))
                .read(List.of(dialect.about(shard) + "&limit=50"), then);
    }

    @Override
    public void orders(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(notByNumber());
    }

    @Override
    public void trades(long nowNs, VenueShard shard, long fromNs, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        final boolean isFirst = fromNs <= 1;
        final long fromMs = isFirst ? session.venueMs() - FIRST_READ_MS : TimeUnit.NANOSECONDS.toMillis(fromNs);
        final FlatJson.Element<Optional<Execution>> fill =
                (json, p) -> Execution.isFill(json, p) && Execution.isOf(shard, json, p)
                        ? Optional.of(Execution.read(json, p, shard))
                        : Optional.empty();
        final Function<List<Execution>, List<VenueTrade>> sorted = fills -> fills.stream()
                .sorted(Execution.OLDEST_FIRST)
                .map(Execution::trade)
                .filter(trade -> trade.cursor() >= fromNs)
                .toList();
        new Pages<>(session, "execution/list", fill)
                .upTo(isFirst ? FIRST_READ_FILLS : Integer.MAX_VALUE)
                .read(windows(dialect.about(shard) + "&limit=100", fromMs), VenueAnswer.map(sorted, then));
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
        final List<String> queries = session.venueMs() - fromMs <= SHORT_LOG_MS
                ? windows(all, fromMs)
                : BOOKING_TYPES.stream()
                        .flatMap(type -> windows(all + "&type=" + type, fromMs).stream())
                        .toList();
        final Function<List<VenueBooking>, List<VenueBooking>> sorted = found -> found.stream()
                .sorted(Comparator.comparingLong(VenueBooking::venueTimeNs))
                .toList();
        new Pages<>(session, "account/transaction-log", BybitHoldings::booking)
                .read(queries, VenueAnswer.map(sorted, then));
    }

    /** One query for each seven days until now, the latest first. */
    private List<String> windows(String query, long fromMs) {
        final List<String> queries = new ArrayList<>();
        for (long endMs = session.venueMs() + AHEAD_MS; endMs >= fromMs; endMs -= WINDOW_MS) {
            queries.add(query + "&startTime=" + Math.max(fromMs, endMs - WINDOW_MS + 1) + "&endTime=" + endMs);
        }
        return queries;
    }

    @Override
    public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        session.get(
                "account/wallet-balance", "accountType=UNIFIED", body -> BybitHoldings.balances(body, dialect), then);
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        final List<String> queries = shards.stream()
                .filter(shard -> !shard.isSpot())
                .map(shard -> "category=linear&limit=200&settleCoin=" + shard.settleAsset())
                .distinct()
                .toList();
        new Pages<>(session, "position/list", BybitHoldings::position).read(queries, then);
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
}
