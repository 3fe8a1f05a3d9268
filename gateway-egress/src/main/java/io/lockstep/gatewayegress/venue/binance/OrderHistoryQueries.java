package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Binance's lists of a symbol's past orders. They include open ones. */
record OrderHistoryQueries(BinanceQueries queries, BinanceDialect dialect) {
    private static final int ORDERS_AT_ONCE = 1_000;

    void ordersFrom(long nowNs, String symbol, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        final Map<String, String> params = params(symbol);
        params.put("orderId", Long.toString(fromId));
        orders(nowNs, params, json -> BinanceDialect.order(json, ""), then);
    }

    void latestOrders(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        orders(nowNs, params(symbol), json -> new PastOrder(BinanceDialect.openOrder(json), json.number("time")), then);
    }

    void latestStops(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        if (dialect == BinanceDialect.SPOT) {
            latestOrders(nowNs, symbol, then);
        } else {
            algoOrders(
                    nowNs,
                    symbol,
                    json -> new PastOrder(AlgoOrders.read(json, "").stop(), json.number("createTime")),
                    then);
        }
    }

    void triggeredStops(long nowNs, String symbol, Consumer<VenueAnswer<List<ConditionalOrder>>> then) {
        algoOrders(nowNs, symbol, json -> AlgoOrders.read(json, ""), then);
    }

    private <T> void orders(
            long nowNs, Map<String, String> params, BinanceLists.Element<T> row, Consumer<VenueAnswer<List<T>>> then) {
        params.put("limit", Integer.toString(ORDERS_AT_ONCE));
        queries.rest(
                nowNs,
                dialect.restPath() + "/allOrders",
                dialect == BinanceDialect.SPOT ? 20 : 5,
                params,
                BinanceFields.ORDER,
                then,
                BinanceLists.of(queries.skipping(), Kind.PAST_ORDER, params.getOrDefault("symbol", ""), row));
    }

    private <T> void algoOrders(
            long nowNs, String symbol, BinanceLists.Element<T> row, Consumer<VenueAnswer<List<T>>> then) {
        final Map<String, String> params = params(symbol);
        params.put("limit", Integer.toString(ORDERS_AT_ONCE));
        queries.rest(
                nowNs,
                dialect.restPath() + "/allAlgoOrders",
                5,
                params,
                BinanceFields.ALGO_ORDER,
                then,
                BinanceLists.of(queries.skipping(), Kind.PAST_ORDER, symbol, row));
    }

    private static Map<String, String> params(String symbol) {
        return new LinkedHashMap<>(Map.of("symbol", symbol));
    }
}
