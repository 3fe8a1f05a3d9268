package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.binance.IncomeReading.Income;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import io.lockstep.gatewayegress.venue.protocol.FieldWatch;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.VenueClock;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayingress.feed.binance.DelistSchedule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a session asks over REST: path, weight, parameters, and how the answer is read. */
final class BinanceQueries implements AccountQueries {
    private static final int TRADES_AT_ONCE = 1_000;
    private static final Map<String, String> TEST_ORDER =
            new TreeMap<>(Map.of("symbol", "BTCUSDT", "side", "BUY", "type", "MARKET", "quantity", "0.001"));

    private final BinanceSession session;
    private final BinanceDialect dialect;
    private final VenueKey key;
    private final VenueClock clock;
    private final BinanceRequests requests;
    private final FieldWatch fields;
    private final VenueWire wire;
    private final OutsideSpotTrades outside;
    private final OrderHistoryQueries history;

    BinanceQueries(
            BinanceSession session,
            BinanceDialect dialect,
            VenueKey key,
            VenueClock clock,
            BinanceRequests requests,
            FieldWatch fields,
            VenueWire wire,
            OutsideSpotTrades outside) {
        this.outside = outside;
        this.session = session;
        this.dialect = dialect;
        this.key = key;
        this.clock = clock;
        this.requests = requests;
        this.fields = fields;
        this.wire = wire;
        history = new OrderHistoryQueries(this, dialect);
    }

    @Override
    public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("symbol", shard.symbol());
        final int weight = dialect == BinanceDialect.SPOT ? 6 : 1;
        rest(
                nowNs,
                dialect.restPath() + "/openOrders",
                weight,
                params,
                BinanceFields.ORDER,
                then,
                BinanceLists.of(skipping(), Kind.OPEN_ORDER, shard.symbol(), BinanceDialect::openOrder));
    }

    @Override
    public void openStops(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        if (dialect == BinanceDialect.SPOT) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
            return;
        }
        final Map<String, String> params = new LinkedHashMap<>(Map.of("symbol", shard.symbol()));
        rest(
                nowNs,
                dialect.restPath() + "/openAlgoOrders",
                1,
                params,
                BinanceFields.ALGO_ORDER,
                then,
                BinanceLists.of(
                        skipping(),
                        Kind.OPEN_ORDER,
                        shard.symbol(),
                        json -> AlgoOrders.order(json, "", VenueOrder.Status.OPEN)));
    }

    @Override
    public void orders(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        history.ordersFrom(nowNs, shard.symbol(), fromId, then);
    }

    @Override
    public void stopHistory(long nowNs, VenueShard shard, Consumer<VenueAnswer<Map<Long, String>>> then) {
        history.triggeredStops(nowNs, shard.symbol(), VenueAnswer.map(ConditionalOrder::namesByOrder, then));
    }

    @Override
    public void latestOrders(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        history.latestOrders(nowNs, symbol, then);
    }

    @Override
    public void latestStops(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        history.latestStops(nowNs, symbol, then);
    }

    @Override
    public void accountOrders(long nowNs, Consumer<VenueAnswer<List<ListedOrder>>> then) {
        if (dialect == BinanceDialect.SPOT) {
            listAll(nowNs, "/openOrders", BinanceFields.ORDER, BinanceDialect::openOrder, then);
            return;
        }
        final Consumer<VenueAnswer<List<ListedOrder>>> joined = VenueAnswer.joining(2, then);
        listAll(nowNs, "/openOrders", BinanceFields.ORDER, BinanceDialect::openOrder, joined);
        listAll(
                nowNs,
                "/openAlgoOrders",
                BinanceFields.ALGO_ORDER,
                json -> AlgoOrders.order(json, "", VenueOrder.Status.OPEN),
                joined);
    }

    private void listAll(
            long nowNs,
            String path,
            BinanceFields known,
            BinanceLists.Element<VenueOrder> order,
            Consumer<VenueAnswer<List<ListedOrder>>> then) {
        rest(
                nowNs,
                dialect.restPath() + path,
                dialect == BinanceDialect.SPOT ? 80 : 40,
                new LinkedHashMap<>(),
                known,
                then,
                BinanceLists.of(json -> skipping()
                        .read(
                                Kind.OPEN_ORDER,
                                json.find("symbol"),
                                () -> new ListedOrder(json.text("symbol"), order.read(json)))));
    }

    @Override
    public void transferHistory(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueTransfer>>> then) {
        if (session.hasTransferHistory()) {
            WalletHistory.readAll(this, nowNs, fromNs, then);
        } else {
            AccountQueries.super.transferHistory(nowNs, fromNs, then);
        }
    }

    void algoOrder(long nowNs, String name, Consumer<VenueAnswer<ConditionalOrder>> then) {
        final Map<String, String> params = new LinkedHashMap<>(Map.of("clientAlgoId", name));
        rest(
                nowNs,
                dialect.restPath() + "/algoOrder",
                1,
                params,
                BinanceFields.ALGO_ORDER,
                then,
                documents -> AlgoOrders.read(FlatJson.only(documents), ""));
    }

    @Override
    public void trades(long nowNs, VenueShard shard, long fromTradeId, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("symbol", shard.symbol());
        params.put("fromId", Long.toString(fromTradeId));
        params.put("limit", Integer.toString(TRADES_AT_ONCE));
        final int weight = dialect == BinanceDialect.SPOT ? 20 : 5;
        final String path = dialect.restPath() + "/" + dialect.tradesPath();
        rest(
                nowNs,
                path,
                weight,
                params,
                BinanceFields.TRADE,
                then,
                BinanceLists.of(skipping(), Kind.FILL, shard.symbol(), document -> dialect.trade(document, shard)));
    }

    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (dialect == BinanceDialect.SPOT) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
        } else {
            new IncomeReading(this::incomes, nowNs, fromNs, then).begin();
        }
    }

    @Override
    public void statement(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (dialect == BinanceDialect.SPOT) {
            outside.read(this, nowNs, fromNs, then);
        } else {
            new IncomeReading(this::incomes, nowNs, fromNs, then).withTrades().begin();
        }
    }

    private void incomes(long nowNs, String kind, long fromNs, Consumer<VenueAnswer<List<Income>>> then) {
        final Map<String, String> params = new LinkedHashMap<>();
        if (!kind.isEmpty()) {
            params.put("incomeType", kind);
        }
        params.put("startTime", Long.toString(TimeUnit.NANOSECONDS.toMillis(fromNs)));
        params.put("limit", Integer.toString(IncomeReading.AT_ONCE));
        rest(
                nowNs,
                dialect.restPath() + "/income",
                30,
                params,
                BinanceFields.INCOME,
                then,
                documents -> Income.readPage(documents, skipping()));
    }

    @Override
    public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        final Map<String, String> none = new LinkedHashMap<>();
        if (dialect == BinanceDialect.SPOT) {
            final String path = dialect.restPath() + "/account";
            rest(
                    nowNs,
                    path,
                    20,
                    none,
                    BinanceFields.SPOT_ACCOUNT,
                    then,
                    documents -> BinanceHoldings.spotBalances(documents, skipping()));
        } else {
            final String path = "/fapi/v3/balance";
            rest(
                    nowNs,
                    path,
                    5,
                    none,
                    BinanceFields.USDM_BALANCE,
                    then,
                    documents -> BinanceHoldings.usdmBalances(documents, skipping()));
        }
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        if (dialect == BinanceDialect.SPOT) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
            return;
        }
        final String path = "/fapi/v3/positionRisk";
        rest(
                nowNs,
                path,
                5,
                new LinkedHashMap<>(),
                BinanceFields.POSITION,
                then,
                documents -> BinanceHoldings.positions(documents, skipping()));
    }

    @Override
    public void isHedging(long nowNs, Consumer<VenueAnswer<Boolean>> then) {
        if (dialect == BinanceDialect.SPOT) {
            then.accept(new VenueAnswer.Ok<>(false));
            return;
        }
        final String path = dialect.restPath() + "/positionSide/dual";
        rest(
                nowNs,
                path,
                30,
                new LinkedHashMap<>(),
                BinanceFields.POSITION_MODE,
                then,
                documents -> FlatJson.only(documents).flag("dualSidePosition"));
    }

    @Override
    public void margin(long nowNs, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        BinanceMargin.query(this, session::nowNs, shard.symbol(), then);
    }

    @Override
    public void setMargin(long nowNs, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        final Consumer<Boolean> setLeverage = _ -> set(shard, "leverage", Integer.toString(change.leverage()), then);
        if (change.changesMode()) {
            set(shard, "marginType", change.isIsolated() ? "ISOLATED" : "CROSSED", VenueAnswer.onOk(setLeverage, then));
        } else {
            setLeverage.accept(true);
        }
    }

    /** The endpoint has the name of its parameter. */
    private void set(VenueShard shard, String name, String value, Consumer<VenueAnswer<Boolean>> then) {
        final Map<String, String> params = new LinkedHashMap<>(Map.of("symbol", shard.symbol()));
        params.put(name, value);
        post("/fapi/v1/" + name, params, then);
    }

    /** Binance validates it like an order, and never passes it to the matching engine. */
    void testOrder(Consumer<VenueAnswer<Boolean>> then) {
        post(dialect.restPath() + "/order/test", new LinkedHashMap<>(TEST_ORDER), then);
    }

    private void post(String path, Map<String, String> params, Consumer<VenueAnswer<Boolean>> then) {
        final Verb post = (id, target, headers) -> wire.post(id, target, headers, "");
        session.ask(session.nowNs(), Use.QUERY, 1, then, atNs -> send(atNs, path, params, null, then, _ -> true, post));
    }

    @Override
    public int tradesAtOnce() {
        return TRADES_AT_ONCE;
    }

    /** By hundredths of a second is how the venue looks: milliseconds will do. */
    void countDown(long nowNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("symbol", shard.symbol());
        params.put("countdownTime", Long.toString(TimeUnit.NANOSECONDS.toMillis(lengthNs)));
        final String path = dialect.restPath() + "/countdownCancelAll";
        session.ask(
                nowNs,
                Use.CANCEL,
                10,
                then,
                atNs -> send(
                        atNs,
                        path,
                        params,
                        BinanceFields.COUNTDOWN,
                        then,
                        BinanceDialect::countdownNs,
                        (id, target, headers) -> wire.post(id, target, headers, "")));
    }

    <T> void rest(
            long nowNs,
            String path,
            int weight,
            Map<String, String> params,
            @Nullable BinanceFields known,
            Consumer<VenueAnswer<T>> then,
            BinanceRequests.Reader<T> reader) {
        session.ask(nowNs, Use.QUERY, weight, then, atNs -> send(atNs, path, params, known, then, reader, wire::get));
    }

    Skipping skipping() {
        return session.skipping();
    }

    boolean isSpotTestnet() {
        return dialect == BinanceDialect.SPOT && !session.hasTransferHistory();
    }

    /** The prices are the shortest list of all symbols. */
    void spotSymbols(Consumer<VenueAnswer<Set<String>>> then) {
        unsigned(
                "/api/v3/ticker/price",
                4,
                then,
                documents ->
                        documents.stream().map(json -> json.optional("symbol")).collect(Collectors.toSet()));
    }

    /** The same request as a feed's. */
    void delistings(Consumer<VenueAnswer<Boolean>> then) {
        unsigned(DelistSchedule.path(clock.venueMs(session.nowNs())), 1, then, _ -> true);
    }

    private <T> void unsigned(
            String target, int weight, Consumer<VenueAnswer<T>> then, BinanceRequests.Reader<T> reader) {
        session.ask(
                session.nowNs(),
                Use.QUERY,
                weight,
                then,
                atNs -> wire.get(requests.addRest(atNs, then, reader), target, Map.of("X-MBX-APIKEY", key.apiKey())));
    }

    private interface Verb {
        void send(long requestId, String pathAndQuery, Map<String, String> headers);
    }

    private <T> void send(
            long nowNs,
            String path,
            Map<String, String> params,
            @Nullable BinanceFields known,
            Consumer<VenueAnswer<T>> then,
            BinanceRequests.Reader<T> reader,
            Verb verb) {
        params.put("timestamp", Long.toString(clock.venueMs(nowNs)));
        if (key.signer().isSigning()) {
            params.put("signature", key.signer().sign(RequestText.query(params)));
        }
        final long id = requests.addRest(nowNs, then, documents -> {
            final T read = reader.read(documents);
            if (known != null) {
                documents.forEach(document -> fields.look(known, document, ""));
            }
            return read;
        });
        verb.send(id, path + "?" + RequestText.query(params), Map.of("X-MBX-APIKEY", key.apiKey()));
    }
}
