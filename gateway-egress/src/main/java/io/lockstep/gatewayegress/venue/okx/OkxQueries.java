package io.lockstep.gatewayegress.venue.okx;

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
import io.lockstep.gatewayegress.venue.okx.OkxPages.Element;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What a session asks over REST. Lists come a hundred at a time, the newest first: each is read to where it began. */
final class OkxQueries implements AccountQueries {

    /** Of a shard of which the engine knows no trade, or a few hundred at most: whatever it missed is among the latest. */
    private static final int LATEST = 1_000;

    private static final String BILL = "billId";

    /** The weight of endpoints with a low rate limit; {@link OkxRest} enforces the exact limit of each. */
    static final int RARE = 6;

    /** Further back than this, an account that trades has many pages of bills. */
    private static final long LONG_NS = TimeUnit.HOURS.toNanos(1);

    /** The list of recent bills covers seven days, and the archive three months. */
    private static final long RECENT_BILLS_NS = TimeUnit.DAYS.toNanos(6);

    private static final String TRADE = "/api/v5/trade/";
    private static final String ACCOUNT = "/api/v5/account/";

    private final OkxDialect dialect;
    private final OkxRest rest;
    private final OkxPages pages;
    private final MarginModes modes;
    private final List<Consumer<VenueAnswer<List<ListedOrder>>>> stopReaders = new ArrayList<>();

    OkxQueries(OkxDialect dialect, OkxRest rest, MarginModes modes) {
        this.modes = modes;
        this.dialect = dialect;
        this.rest = rest;
        pages = new OkxPages(rest);
    }

    /** @param by clOrdId or ordId */
    void order(long nowNs, VenueShard shard, String by, String value, Consumer<VenueAnswer<VenueOrder>> then) {
        final Map<String, String> params = params("instId", shard.symbol());
        params.put(by, value);
        rest.get(nowNs, TRADE + "order", 1, params, OkxFields.ORDER, then, OkxQueries::onlyOrder);
    }

    private static VenueOrder onlyOrder(FlatJson body) throws IOException {
        final List<VenueOrder> orders = body.list("data", OkxDialect::queriedOrder);
        if (orders.size() != 1) {
            throw new IOException(orders.size() + " orders in OKX's response to a query for one order");
        }
        return orders.getFirst();
    }

    void accountMode(long nowNs, Consumer<VenueAnswer<AccountMode.Told>> then) {
        rest.get(nowNs, ACCOUNT + "config", RARE, Map.of(), OkxFields.ACCOUNT, then, AccountMode.Told::read);
    }

    @Override
    public void isHedging(long nowNs, Consumer<VenueAnswer<Boolean>> then) {
        accountMode(
                nowNs,
                answer -> then.accept(
                        switch (answer) {
                            case VenueAnswer.Ok<AccountMode.Told>(var mode) -> new VenueAnswer.Ok<>(mode.isHedging());
                            case VenueAnswer.Refused<AccountMode.Told>(var code, var message) ->
                                new VenueAnswer.Refused<>(code, message);
                            case VenueAnswer.Unknown<AccountMode.Told>(var why) -> new VenueAnswer.Unknown<>(why);
                        }));
    }

    @Override
    public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", shard.symbol());
        final Element<VenueOrder> order = new Element<>(Kind.OPEN_ORDER, OkxFields.ORDER, "ordId", OkxDialect::order);
        pages.read(nowNs, TRADE + "orders-pending", 1, params, order, _ -> false, new LinkedHashMap<>(), then);
    }

    /** Shards that ask together share one list, because its rate limit would otherwise delay a takeover. */
    @Override
    public void openStops(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        stopReaders.add(VenueAnswer.onOk(all -> then.accept(new VenueAnswer.Ok<>(ListedOrder.of(shard, all))), then));
        if (stopReaders.size() > 1) {
            return;
        }
        stops(nowNs, answer -> {
            final var readers = List.copyOf(stopReaders);
            stopReaders.clear();
            readers.forEach(reader -> reader.accept(answer));
        });
    }

    @Override
    public void accountOrders(long nowNs, Consumer<VenueAnswer<List<ListedOrder>>> then) {
        final Consumer<VenueAnswer<List<ListedOrder>>> joined = VenueAnswer.joining(2, then);
        final Element<ListedOrder> order = new Element<>(
                Kind.OPEN_ORDER,
                OkxFields.ORDER,
                "ordId",
                (json, p) -> new ListedOrder(json.text(p + "instId"), OkxDialect.order(json, p)));
        pages.read(
                nowNs,
                TRADE + "orders-pending",
                1,
                params("instType", dialect.name()),
                order,
                _ -> false,
                new LinkedHashMap<>(),
                joined);
        stops(nowNs, joined);
    }

    @Override
    public void accountTrades(
            long nowNs,
            List<VenueShard> shards,
            long fromNs,
            Consumer<VenueAnswer<Map<Integer, List<VenueTrade>>>> then) {
        new AccountFills(dialect, pages, shards).read(nowNs, fromNs, then);
    }

    private void stops(long nowNs, Consumer<VenueAnswer<List<ListedOrder>>> then) {
        final Consumer<VenueAnswer<List<ListedOrder>>> joined = VenueAnswer.joining(OkxStops.TYPES.size(), then);
        final Element<ListedOrder> stop = new Element<>(Kind.OPEN_ORDER, null, "algoId", OkxStops::pending);
        for (final String type : OkxStops.TYPES) {
            final Map<String, String> params = params("instType", dialect.name());
            params.put("ordType", type);
            pages.read(
                    nowNs, TRADE + "orders-algo-pending", 1, params, stop, _ -> false, new LinkedHashMap<>(), joined);
        }
    }

    @Override
    public void stopHistory(long nowNs, VenueShard shard, Consumer<VenueAnswer<Map<Long, String>>> then) {
        endedStops(
                nowNs,
                shard.symbol(),
                "effective",
                OkxStops::read,
                VenueAnswer.map(ConditionalOrder::namesByOrder, then));
    }

    @Override
    public void latestStops(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        final Consumer<VenueAnswer<List<PastOrder>>> joined = VenueAnswer.joining(OkxStops.END_STATES.size(), then);
        OkxStops.END_STATES.forEach(state -> endedStops(nowNs, symbol, state, OkxStops::past, joined));
    }

    private <T> void endedStops(
            long nowNs, String symbol, String state, FlatJson.Element<T> row, Consumer<VenueAnswer<List<T>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", symbol);
        params.put("ordType", dialect == OkxDialect.SPOT ? "trigger" : "conditional");
        params.put("state", state);
        rest.get(nowNs, TRADE + "orders-algo-history", 1, params, null, then, history(symbol, row));
    }

    @Override
    public void latestOrders(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", symbol);
        final FlatJson.Element<PastOrder> row =
                (json, p) -> new PastOrder(OkxDialect.order(json, p), json.number(p + "cTime"));
        rest.get(nowNs, TRADE + "orders-history", 2, params, OkxFields.ORDER, then, history(symbol, row));
    }

    private <T> OkxRequests.Reader<List<T>> history(String symbol, FlatJson.Element<T> row) {
        return body -> body.present(
                "data", (json, p) -> rest.skipping().read(Kind.PAST_ORDER, symbol, () -> row.read(json, p)));
    }

    /** Those that ended within the last seven days. */
    @Override
    public void orders(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", shard.symbol());
        final Element<VenueOrder> order = new Element<>(Kind.PAST_ORDER, OkxFields.ORDER, "ordId", OkxDialect::order);
        pages.read(
                nowNs,
                TRADE + "orders-history",
                2,
                params,
                order,
                each -> each.venueOrderId() < fromId,
                new LinkedHashMap<>(),
                answer -> then.accept(oldestFirst(answer)));
    }

    /**
     * Those of the last three days, and only where they do not reach back far enough those of three months. Forced closes, which
     * are numbered apart from the others, come first.
     */
    @Override
    public void trades(long nowNs, VenueShard shard, long fromTradeId, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", shard.symbol());
        final Element<VenueTrade> fill =
                new Element<>(Kind.FILL, OkxFields.FILL, BILL, (json, p) -> OkxDialect.trade(json, p, shard));
        final Predicate<VenueTrade> isBefore = trade -> trade.tradeId() > 0 && trade.tradeId() < fromTradeId;
        final Consumer<VenueAnswer<List<VenueTrade>>> sorted = answer -> then.accept(
                answer instanceof VenueAnswer.Ok<List<VenueTrade>>(var trades)
                        ? new VenueAnswer.Ok<>(FillSequence.sort(trades.stream()
                                .filter(isBefore.negate())
                                .distinct()
                                .toList()))
                        : answer);
        final Map<String, String> older = new LinkedHashMap<>(params);
        pages.read(nowNs, TRADE + "fills", 1, params, fill, isBefore, new LinkedHashMap<>(), answer -> {
            final boolean reachesBack = !(answer instanceof VenueAnswer.Ok<List<VenueTrade>>(var trades))
                    || (fromTradeId <= 1
                            ? trades.size() >= LATEST
                            : trades.stream().anyMatch(isBefore));
            if (reachesBack) {
                sorted.accept(answer);
                return;
            }
            final Consumer<VenueAnswer<List<VenueTrade>>> both = VenueAnswer.joining(2, sorted);
            both.accept(answer); // the archive may not have the latest yet
            final Map<String, VenueTrade> found = new LinkedHashMap<>();
            final Predicate<VenueTrade> isEnough = fromTradeId <= 1 ? _ -> found.size() >= LATEST : isBefore;
            pages.read(nowNs, TRADE + "fills-history", RARE, older, fill, isEnough, found, both);
        });
    }

    /** Where trades made the list long, and it is to be read far back, each other kind is asked for by itself. */
    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final boolean isFarBack = nowNs - fromNs > LONG_NS;
        final long skippedBefore = rest.skipping().count();
        bills(nowNs, fromNs, "", _ -> isFarBack, answer -> {
            if (isFarBack
                    && answer instanceof VenueAnswer.Ok<List<Bill>>(var bills)
                    && bills.size() + rest.skipping().count() - skippedBefore >= OkxPages.PAGE) {
                eachKind(nowNs, fromNs, Bill.OTHERS.iterator(), new ArrayList<>(), then);
            } else {
                then.accept(bookings(answer));
            }
        });
    }

    @Override
    public void statement(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final boolean isOld = nowNs - fromNs > RECENT_BILLS_NS;
        final List<String> lists = isOld ? List.of("bills", "bills-archive") : List.of("bills");
        final Consumer<VenueAnswer<List<Bill>>> joined =
                VenueAnswer.joining(lists.size(), VenueAnswer.map(Bill::statement, then));
        final Element<Bill> bill = new Element<>(Kind.BOOKING, OkxFields.BILL, BILL, Bill::read);
        for (final String list : lists) {
            final long beginNs = list.equals("bills") && isOld ? nowNs - RECENT_BILLS_NS : fromNs;
            final Map<String, String> params = params("begin", Long.toString(TimeUnit.NANOSECONDS.toMillis(beginNs)));
            pages.read(nowNs, ACCOUNT + list, RARE, params, bill, _ -> false, new LinkedHashMap<>(), joined);
        }
    }

    private void eachKind(
            long nowNs,
            long fromNs,
            Iterator<String> kinds,
            List<Bill> found,
            Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (!kinds.hasNext()) {
            then.accept(new VenueAnswer.Ok<>(Bill.bookings(found)));
            return;
        }
        bills(nowNs, fromNs, kinds.next(), _ -> false, answer -> {
            if (answer instanceof VenueAnswer.Ok<List<Bill>>(var bills)) {
                found.addAll(bills);
                eachKind(nowNs, fromNs, kinds, found, then);
            } else {
                then.accept(bookings(answer));
            }
        });
    }

    private static VenueAnswer<List<VenueBooking>> bookings(VenueAnswer<List<Bill>> answer) {
        return switch (answer) {
            case VenueAnswer.Ok<List<Bill>>(var bills) -> new VenueAnswer.Ok<>(Bill.bookings(bills));
            case VenueAnswer.Refused<List<Bill>>(var code, var message) -> new VenueAnswer.Refused<>(code, message);
            case VenueAnswer.Unknown<List<Bill>>(var why) -> new VenueAnswer.Unknown<>(why);
        };
    }

    /** The bills of the last seven days; a kind is "" for all. */
    private void bills(
            long nowNs, long fromNs, String kind, Predicate<Bill> isEnough, Consumer<VenueAnswer<List<Bill>>> then) {
        final Map<String, String> params = params("begin", Long.toString(TimeUnit.NANOSECONDS.toMillis(fromNs)));
        if (!kind.isEmpty()) {
            params.put("type", kind);
        }
        final Element<Bill> bill = new Element<>(Kind.BOOKING, OkxFields.BILL, BILL, Bill::read);
        pages.read(nowNs, ACCOUNT + "bills", RARE, params, bill, isEnough, new LinkedHashMap<>(), then);
    }

    private static <T> VenueAnswer<List<T>> oldestFirst(VenueAnswer<List<T>> answer) {
        return answer instanceof VenueAnswer.Ok<List<T>>(var newestFirst)
                ? new VenueAnswer.Ok<>(newestFirst.reversed())
                : answer;
    }

    @Override
    public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        final boolean isSpot = dialect == OkxDialect.SPOT;
        rest.get(
                nowNs,
                ACCOUNT + "balance",
                RARE,
                Map.of(),
                OkxFields.BALANCE,
                then,
                body -> OkxHoldings.balances(body, isSpot, rest.skipping()));
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        if (dialect == OkxDialect.SPOT) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
            return;
        }
        final Map<String, String> params = params("instType", dialect.name());
        rest.get(
                nowNs,
                ACCOUNT + "positions",
                RARE,
                params,
                OkxFields.POSITION,
                then,
                body -> modes.read(body, rest.skipping()));
    }

    /** All there are, however many: lists are read to where they began. */
    @Override
    public int tradesAtOnce() {
        return Integer.MAX_VALUE;
    }

    /** Something about how the account is set; fields of these are not watched. */
    <T> void review(
            long nowNs,
            String what,
            Map<String, String> params,
            Consumer<VenueAnswer<T>> then,
            OkxRequests.Reader<T> reader) {
        rest.get(nowNs, ACCOUNT + what, RARE, params, null, then, reader);
    }

    /** Public data that is rarely needed; its fields are not watched. */
    <T> void publicData(
            long nowNs,
            String what,
            Map<String, String> params,
            Consumer<VenueAnswer<T>> then,
            OkxRequests.Reader<T> reader) {
        rest.get(nowNs, "/api/v5/public/" + what, RARE, params, null, then, reader);
    }

    @Override
    public void margin(long nowNs, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        OkxMargin.query(this, dialect, rest::nowNs, shard, then);
    }

    @Override
    public void setMargin(long nowNs, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        OkxMargin.set(this, rest, shard, change, then);
    }

    MarginModes modes() {
        return modes;
    }

    private static Map<String, String> params(String name, String value) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put(name, value);
        return params;
    }
}
