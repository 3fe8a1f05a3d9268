package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a session asks over REST. Lists come a hundred at a time, the newest first: each is read to where it began. */
final class OkxQueries implements AccountQueries {
    private static final int PAGE = 100;

    /** A list that is longer is not read to its end: it is more than an account has in seven days. */
    private static final int LINES_MAX = 50_000;

    /** Of a shard of which the engine knows no trade, or a few hundred at most: whatever it missed is among the latest. */
    private static final int LATEST = 1_000;

    private static final String BILL = "billId";

    /** The weight of endpoints with a low rate limit; {@link OkxRest} enforces the exact limit of each. */
    private static final int RARE = 6;

    /** Further back than this, an account that trades has many pages of bills. */
    private static final long LONG_NS = TimeUnit.HOURS.toNanos(1);

    private static final String TRADE = "/api/v5/trade/";
    private static final String ACCOUNT = "/api/v5/account/";

    /** A line of a list, with what the next page is asked for by. */
    private record Line<T>(String id, T value) {}

    private final OkxDialect dialect;
    private final OkxRest rest;
    private final List<Consumer<VenueAnswer<List<OkxStops.Pending>>>> stopReaders = new ArrayList<>();

    OkxQueries(OkxDialect dialect, OkxRest rest) {
        this.dialect = dialect;
        this.rest = rest;
    }

    /** @param by clOrdId or ordId */
    void order(long nowNs, VenueShard shard, String by, String value, Consumer<VenueAnswer<VenueOrder>> then) {
        final Map<String, String> params = params("instId", shard.symbol());
        params.put(by, value);
        rest.get(nowNs, TRADE + "order", 1, params, OkxFields.ORDER, then, OkxQueries::onlyOrder);
    }

    private static VenueOrder onlyOrder(FlatJson body) throws IOException {
        final List<VenueOrder> orders = body.list("data", OkxDialect::order);
        if (orders.size() != 1) {
            throw new IOException(orders.size() + " orders in OKX's response to a query for one order");
        }
        return orders.getFirst();
    }

    /** The venue's number of an instrument, where it is there to try things another; and the size of a contract. */
    void instrument(long nowNs, String symbol, Consumer<VenueAnswer<InstrumentCodes.Told>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", symbol);
        rest.get(nowNs, "/api/v5/public/instruments", 3, params, null, then, OkxQueries::told);
    }

    /** Spot has no contracts. */
    private static InstrumentCodes.Told told(FlatJson body) throws IOException {
        final long code = body.number("data.0.instIdCode");
        final String value = body.find("data.0.ctVal");
        if (value == null || value.isEmpty()) {
            return new InstrumentCodes.Told(code, VenueSession.ONE);
        }
        final String factor = Objects.requireNonNullElse(body.find("data.0.ctMult"), "1");
        try {
            final BigDecimal units = new BigDecimal(value)
                    .multiply(factor.isEmpty() ? BigDecimal.ONE : new BigDecimal(factor))
                    .multiply(BigDecimal.valueOf(VenueSession.ONE));
            return new InstrumentCodes.Told(code, units.longValueExact());
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IOException("invalid contract value " + value, e);
        }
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
        final Element<VenueOrder> order = new Element<>(OkxFields.ORDER, "ordId", OkxDialect::order);
        pages(nowNs, TRADE + "orders-pending", 1, params, order, _ -> false, new LinkedHashMap<>(), then);
    }

    /** Shards that ask together share one list, because its rate limit would otherwise delay a takeover. */
    @Override
    public void openStops(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        stopReaders.add(
                VenueAnswer.onOk(all -> then.accept(new VenueAnswer.Ok<>(OkxStops.Pending.of(shard, all))), then));
        if (stopReaders.size() > 1) {
            return;
        }
        final Consumer<VenueAnswer<List<OkxStops.Pending>>> joined =
                VenueAnswer.joining(OkxStops.TYPES.size(), answer -> {
                    final var readers = List.copyOf(stopReaders);
                    stopReaders.clear();
                    readers.forEach(reader -> reader.accept(answer));
                });
        final Element<OkxStops.Pending> stop = new Element<>(null, "algoId", OkxStops.Pending::read);
        for (final String type : OkxStops.TYPES) {
            final Map<String, String> params = params("instType", dialect.name());
            params.put("ordType", type);
            pages(nowNs, TRADE + "orders-algo-pending", 1, params, stop, _ -> false, new LinkedHashMap<>(), joined);
        }
    }

    @Override
    public void stopHistory(long nowNs, VenueShard shard, Consumer<VenueAnswer<Map<Long, String>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", shard.symbol());
        params.put("ordType", dialect == OkxDialect.SPOT ? "trigger" : "conditional");
        params.put("state", "effective");
        rest.get(
                nowNs,
                TRADE + "orders-algo-history",
                1,
                params,
                null,
                then,
                body -> ConditionalOrder.namesByOrder(body.list("data", OkxStops::read)));
    }

    /** Those that ended within the last seven days. */
    @Override
    public void orders(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        final Map<String, String> params = params("instType", dialect.name());
        params.put("instId", shard.symbol());
        final Element<VenueOrder> order = new Element<>(OkxFields.ORDER, "ordId", OkxDialect::order);
        pages(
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
        final Element<VenueTrade> fill = new Element<>(
                OkxFields.FILL,
                BILL,
                (json, p) -> OkxDialect.trade(json, p, shard).listedFor(shard, json.find(p + "posSide")));
        final Predicate<VenueTrade> isBefore = trade -> trade.tradeId() > 0 && trade.tradeId() < fromTradeId;
        final Consumer<VenueAnswer<List<VenueTrade>>> sorted = answer -> then.accept(
                answer instanceof VenueAnswer.Ok<List<VenueTrade>>(var trades)
                        ? new VenueAnswer.Ok<>(trades.stream()
                                .filter(isBefore.negate())
                                .sorted((a, b) -> Long.compare(a.tradeId(), b.tradeId()))
                                .toList())
                        : answer);
        final Map<String, String> older = new LinkedHashMap<>(params);
        pages(nowNs, TRADE + "fills", 1, params, fill, isBefore, new LinkedHashMap<>(), answer -> {
            final boolean reachesBack = !(answer instanceof VenueAnswer.Ok<List<VenueTrade>>(var trades))
                    || (fromTradeId <= 1
                            ? trades.size() >= LATEST
                            : trades.stream().anyMatch(isBefore));
            if (reachesBack) {
                sorted.accept(answer);
                return;
            }
            final Map<String, VenueTrade> found = new LinkedHashMap<>();
            final Predicate<VenueTrade> isEnough = fromTradeId <= 1 ? _ -> found.size() >= LATEST : isBefore;
            pages(nowNs, TRADE + "fills-history", RARE, older, fill, isEnough, found, sorted);
        });
    }

    /** Where trades made the list long, and it is to be read far back, each other kind is asked for by itself. */
    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final boolean isFarBack = nowNs - fromNs > LONG_NS;
        bills(nowNs, fromNs, "", _ -> isFarBack, answer -> {
            if (isFarBack && answer instanceof VenueAnswer.Ok<List<Bill>>(var bills) && bills.size() >= PAGE) {
                eachKind(nowNs, fromNs, Bill.OTHERS.iterator(), new ArrayList<>(), then);
            } else {
                then.accept(bookings(answer));
            }
        });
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
        final Element<Bill> bill = new Element<>(OkxFields.BILL, BILL, Bill::read);
        pages(nowNs, ACCOUNT + "bills", RARE, params, bill, isEnough, new LinkedHashMap<>(), then);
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
                body -> OkxHoldings.balances(body, isSpot));
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        if (dialect == OkxDialect.SPOT) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
            return;
        }
        final Map<String, String> params = params("instType", dialect.name());
        rest.get(nowNs, ACCOUNT + "positions", RARE, params, OkxFields.POSITION, then, OkxHoldings::positions);
    }

    /** All there are, however many: lists are read to where they began. */
    @Override
    public int tradesAtOnce() {
        return Integer.MAX_VALUE;
    }

    /** How a line of a list is read. */
    private record Element<T>(@Nullable OkxFields fields, String id, FlatJson.Element<T> reader) {}

    /**
     * Reads page by page, until one is not full or something in it was long enough ago. A venue whose pages lead nowhere has
     * not answered.
     *
     * @param found so far, by what a next page is asked for by
     */
    private <T> void pages(
            long nowNs,
            String path,
            int weight,
            Map<String, String> params,
            Element<T> element,
            Predicate<T> isEnough,
            Map<String, T> found,
            Consumer<VenueAnswer<List<T>>> then) {
        final OkxRequests.Reader<List<Line<T>>> reader = body ->
                body.list("data", (json, p) -> new Line<>(json.text(p + element.id), element.reader.read(json, p)));
        rest.get(
                nowNs,
                path,
                weight,
                params,
                element.fields,
                answer -> {
                    switch (answer) {
                        case VenueAnswer.Ok<List<Line<T>>>(var lines) -> {
                            final int before = found.size();
                            lines.forEach(line -> found.putIfAbsent(line.id, line.value));
                            if (lines.size() < PAGE || isEnough.test(lines.getLast().value)) {
                                then.accept(new VenueAnswer.Ok<>(List.copyOf(found.values())));
                            } else if (found.size() == before) {
                                then.accept(new VenueAnswer.Unknown<>(path + ": pagination makes no progress"));
                            } else if (found.size() >= LINES_MAX) {
                                then.accept(new VenueAnswer.Unknown<>(path + ": more than " + LINES_MAX + " lines"));
                            } else {
                                params.put("after", lines.getLast().id);
                                pages(rest.nowNs(), path, weight, params, element, isEnough, found, then);
                            }
                        }
                        case VenueAnswer.Refused<List<Line<T>>>(var code, var message) ->
                            then.accept(new VenueAnswer.Refused<>(code, message));
                        case VenueAnswer.Unknown<List<Line<T>>>(var why) -> then.accept(new VenueAnswer.Unknown<>(why));
                    }
                },
                reader);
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

    private static Map<String, String> params(String name, String value) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put(name, value);
        return params;
    }
}
