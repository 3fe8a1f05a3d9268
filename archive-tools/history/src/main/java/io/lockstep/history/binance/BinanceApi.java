package io.lockstep.history.binance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.Http;
import io.lockstep.history.download.Json;
import io.lockstep.history.download.RateLimiter;
import io.lockstep.history.download.RestSource;
import io.lockstep.history.download.TickerList;
import io.lockstep.history.download.UnavailableException;
import io.lockstep.history.pairs.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The public REST endpoints of spot or USD-M. All of them page forward in time. */
final class BinanceApi implements RestSource.Api {
    private static final long YEAR_2100_MS =
            Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();
    private static final int PAGE = 1_000;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Set<Integer> UNKNOWN_SYMBOL = Set.of(-1100, -1121, -1122);
    private static final int USDM_TRADE_RETENTION_DAYS = 2;
    private static final int PERIOD_EXPIRED = -4166;

    /** Feeds use up to 60% of an IP address's weight, and gateways need some. */
    private static final int BUDGET_PERCENT = 25;

    /** The weight limit of an IP address in a minute, and the weights of a full page. */
    private record Weights(int limit, int candles, int trades) {}

    private final Http http;
    private final String baseUrl;
    private final Weights weights;
    private final @Nullable Duration tradeRetention;
    private final RateLimiter weightLimiter;
    private final RateLimiter fundingLimiter;
    private long usedWeight;

    private BinanceApi(Http http, String baseUrl, Weights weights, @Nullable Duration tradeRetention) {
        this.http = http;
        this.baseUrl = baseUrl;
        this.weights = weights;
        this.tradeRetention = tradeRetention;
        weightLimiter = new RateLimiter(http.clock(), weights.limit() * BUDGET_PERCENT / 100, MINUTE);
        fundingLimiter = new RateLimiter(http.clock(), 50, MINUTE); // half of 500 in five minutes
    }

    static BinanceApi spot(Http http, String host) {
        return new BinanceApi(http, host + "/api/v3/", new Weights(6_000, 2, 4), null);
    }

    static BinanceApi usdm(Http http, String host) {
        return new BinanceApi(
                http, host + "/fapi/v1/", new Weights(2_400, 5, 20), Duration.ofDays(USDM_TRADE_RETENTION_DAYS));
    }

    @Override
    public long serverTimeMs() throws IOException {
        return Json.timeMs(body("time", 1).path("serverTime"));
    }

    @Override
    public @Nullable Duration retention(DataKind kind) {
        return kind == DataKind.TRADES ? tradeRetention : null;
    }

    @Override
    public List<Row> fetch(Series series, TimeRange period, LongConsumer progress) throws IOException {
        final List<Row> rows = new ArrayList<>();
        // endTime is inclusive, so an hour of trades stays below the limit of one hour.
        final String until = "&endTime=" + (period.toMs() - 1);
        String cursor = "&startTime=" + period.fromMs() + until;
        progress.accept(period.fromMs());
        while (true) {
            final List<Row> page = page(series, cursor);
            rows.addAll(page);
            if (page.size() < PAGE
                    || page.getLast().timeMs() + (series.kind() == DataKind.TRADES ? 0 : series.stepMs())
                            >= period.toMs()) {
                return rows;
            }
            progress.accept(page.getLast().timeMs());
            // Many trades can share a millisecond, so they continue by id.
            final String next = page.getLast() instanceof Row.Trade trade
                    ? "&fromId=" + (trade.id() + 1)
                    : "&startTime=" + (page.getLast().timeMs() + 1) + until;
            if (next.equals(cursor)) {
                throw new IOException(baseUrl + " returned the same page of " + series + " twice");
            }
            cursor = next;
        }
    }

    private List<Row> page(Series series, String cursor) throws IOException {
        final String query = "?symbol=" + Http.encode(series.symbol().name()) + "&limit=" + PAGE + cursor;
        final Http.Response response = switch (series.kind()) {
            case CANDLES -> get("klines" + query + "&interval=" + series.interval(), () -> acquire(weights.candles()));
            case MARKS ->
                get("markPriceKlines" + query + "&interval=" + series.interval(), () -> acquire(weights.candles()));
            case TRADES -> get("aggTrades" + query, () -> acquire(weights.trades()));
            case FUNDING -> get("fundingRate" + query, () -> fundingLimiter.acquire(1));
        };
        return rows(series, response);
    }

    static List<Row> rows(Series series, Http.Response response) throws IOException {
        final JsonNode body = Json.parse(response);
        if (!response.isOk()) {
            if (body.path("code").asInt() == PERIOD_EXPIRED) {
                throw new RestSource.ExpiredException(response.describe());
            }
            throw UNKNOWN_SYMBOL.contains(body.path("code").asInt())
                    ? UnavailableException.unknownSymbol(series)
                    : new IOException(response.describe());
        }
        final List<Row> rows = new ArrayList<>();
        for (final JsonNode row : Json.array(body)) {
            rows.add(
                    switch (series.kind()) {
                        case CANDLES ->
                            new Row.Candle(
                                    Json.timeMs(row.path(0)),
                                    Json.decimal(row.path(1)),
                                    Json.decimal(row.path(2)),
                                    Json.decimal(row.path(3)),
                                    Json.decimal(row.path(4)),
                                    Json.decimal(row.path(5)),
                                    Json.decimal(row.path(7)));
                        case MARKS -> Json.markCandle(row);
                        case TRADES ->
                            new Row.Trade(
                                    Json.timeMs(row.path("T")),
                                    Json.integer(row.path("a")),
                                    taker(row.path("m")),
                                    Json.decimal(row.path("p")),
                                    Json.decimal(row.path("q")));
                        case FUNDING ->
                            new Row.Funding(
                                    Json.timeMs(row.path("fundingTime")), Json.decimal(row.path("fundingRate")));
                    });
        }
        return rows;
    }

    List<Ticker> tickers(boolean isSpot) throws IOException {
        // The permission sets would take most of the response.
        final JsonNode symbols = body("exchangeInfo" + (isSpot ? "?showPermissionSets=false" : ""), 20)
                .path("symbols");
        final Map<String, JsonNode> days = Json.by("symbol", body("ticker/24hr", 80));
        final Map<String, JsonNode> quotes = Json.by("symbol", body("ticker/bookTicker", 5));
        final TickerList tickers = new TickerList(isSpot ? Venue.BINANCE_SPOT : Venue.BINANCE_USDM, http.listener());
        for (final JsonNode each : Json.array(symbols)) {
            final JsonNode day = days.get(each.path("symbol").asText());
            final JsonNode quote = quotes.getOrDefault(each.path("symbol").asText(), MissingNode.getInstance());
            if (day != null && each.path("status").asText().equals("TRADING") && (isSpot || isLastingPerpetual(each))) {
                tickers.add(
                        each.path("symbol").asText(),
                        "{\"symbols\":[" + each + "]}",
                        () -> new Ticker(
                                each.path("baseAsset").asText(),
                                each.path("quoteAsset").asText(),
                                Json.positive(day.path("lastPrice")),
                                Json.positive(quote.path("bidPrice")),
                                Json.positive(quote.path("askPrice")),
                                Json.positive(each.path("filters").findPath("tickSize")),
                                Json.positive(day.path("openPrice")),
                                Json.positive(day.path("quoteVolume"))));
            }
        }
        return tickers.tickers();
    }

    /** A perpetual's delivery date is in the year 2100 until its delisting is announced. */
    private static boolean isLastingPerpetual(JsonNode symbol) {
        final long deliveryMs = symbol.path("deliveryDate").asLong();
        return symbol.path("contractType").asText().equals("PERPETUAL")
                && (deliveryMs == 0 || deliveryMs >= YEAR_2100_MS);
    }

    private JsonNode body(String path, int weight) throws IOException {
        final Http.Response response = get(path, () -> acquire(weight));
        if (!response.isOk()) {
            throw new IOException(response.describe());
        }
        return Json.parse(response);
    }

    private static Side taker(JsonNode isBuyerMaker) throws IOException {
        if (!isBuyerMaker.isBoolean()) {
            throw Json.unexpected("true or false", isBuyerMaker);
        }
        return isBuyerMaker.booleanValue() ? Side.SELL : Side.BUY;
    }

    private Http.Response get(String path, Http.Permit permit) throws IOException {
        final Http.Response response = http.get(baseUrl + path, permit);
        usedWeight = response.number("X-MBX-USED-WEIGHT-1M");
        return response;
    }

    /** Also yields to other programs at this IP address, whose weight the last response included. */
    private void acquire(int weight) throws IOException {
        if (usedWeight > weights.limit() * 9L / 10) {
            usedWeight = 0;
            final long nowMs = http.clock().nowMs();
            http.clock().pause(TimeRange.step(nowMs, MINUTE.toMillis()).toMs() - nowMs);
        }
        weightLimiter.acquire(weight);
    }
}
