package io.lockstep.history.bybit;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The public endpoints for candles and funding rates. They return the newest rows of a period first. */
final class BybitApi implements RestSource.Api {
    /** The other types are stocks, commodities and currencies, which an account may have to sign an agreement for. */
    private static final Set<String> CRYPTO_TYPES = Set.of("", "innovation", "adventure");

    private static final int RATE_LIMITED = 10006;
    private static final int RETRIES = 5;

    private final Http http;
    private final String baseUrl;
    private final RateLimiter limiter;

    BybitApi(Http http, String host) {
        this.http = http;
        baseUrl = host + "/v5/market/";
        // An address may send 600 requests in 5 s, most of which are left to gateways.
        limiter = new RateLimiter(http.clock(), 20, Duration.ofSeconds(1));
    }

    @Override
    public long serverTimeMs() throws IOException {
        return Json.timeMs(body(get("time")).path("time"));
    }

    @Override
    public @Nullable Duration retention(DataKind kind) {
        return null;
    }

    @Override
    public List<Row> fetch(Series series, TimeRange period, LongConsumer progress) throws IOException {
        final String symbol = "?category=" + (series.isSpot() ? "spot" : "linear") + "&symbol="
                + Http.encode(series.symbol().name());
        final String query = switch (series.kind()) {
            case CANDLES, MARKS ->
                (series.kind() == DataKind.MARKS ? "mark-price-kline" : "kline") + symbol + "&interval="
                        + interval(series) + "&limit=1000&start=" + period.fromMs() + "&end=";
            case FUNDING -> "funding/history" + symbol + "&limit=200&startTime=" + period.fromMs() + "&endTime=";
            case TRADES ->
                throw new UnavailableException(
                        "Bybit's API has no trade history: download candles, or add its daily trade files with lockstep data import");
        };
        final List<Row> rows = new ArrayList<>();
        long endMs = period.toMs() - 1;
        while (endMs >= period.fromMs()) {
            progress.accept(endMs);
            final List<Row> page = rows(series, get(query + endMs));
            if (page.isEmpty()) {
                break;
            }
            if (page.getLast().timeMs() > endMs) {
                throw new IOException(baseUrl + " returned rows of " + series + " after the requested period");
            }
            rows.addAll(page);
            endMs = page.getLast().timeMs() - 1;
        }
        return rows;
    }

    private static String interval(Series series) {
        final Duration step = Duration.ofMillis(series.stepMs());
        return step.toDays() == 1 ? "D" : Long.toString(step.toMinutes());
    }

    private static List<Row> rows(Series series, Http.Response response) throws IOException {
        if (Json.parse(response)
                .path("retMsg")
                .asText()
                .toLowerCase(Locale.ROOT)
                .contains("symbol")) {
            throw UnavailableException.unknownSymbol(series);
        }
        final List<Row> rows = new ArrayList<>();
        for (final JsonNode row : Json.array(body(response).path("result").path("list"))) {
            rows.add(
                    switch (series.kind()) {
                        case MARKS -> Json.markCandle(row);
                        case FUNDING ->
                            new Row.Funding(
                                    Json.timeMs(row.path("fundingRateTimestamp")),
                                    Json.decimal(row.path("fundingRate")));
                        default ->
                            new Row.Candle(
                                    Json.timeMs(row.path(0)),
                                    Json.decimal(row.path(1)),
                                    Json.decimal(row.path(2)),
                                    Json.decimal(row.path(3)),
                                    Json.decimal(row.path(4)),
                                    Json.decimal(row.path(5)),
                                    Json.decimal(row.path(6)));
                    });
        }
        return rows;
    }

    List<Ticker> tickers(boolean isSpot) throws IOException {
        final String category = "?category=" + (isSpot ? "spot" : "linear");
        final Map<String, JsonNode> days =
                Json.by("symbol", body(get("tickers" + category)).path("result").path("list"));
        final TickerList tickers = new TickerList(isSpot ? Venue.BYBIT_SPOT : Venue.BYBIT_LINEAR, http.listener());
        for (final JsonNode each : instruments(category)) {
            final String base = each.path("baseCoin").asText();
            final String quote = each.path("quoteCoin").asText();
            final JsonNode day = days.get(base + quote);
            // Dated contracts have other symbols.
            if (day != null
                    && each.path("symbol").asText().equals(base + quote)
                    && each.path("status").asText().equals("Trading")
                    && each.path("deliveryTime").asLong() == 0
                    && CRYPTO_TYPES.contains(each.path("symbolType").asText(""))) {
                tickers.add(
                        each.path("symbol").asText(),
                        "{\"retCode\":0,\"result\":{\"list\":[" + each + "]}}",
                        () -> new Ticker(
                                base,
                                quote,
                                Json.positive(day.path("lastPrice")),
                                Json.positive(day.path("bid1Price")),
                                Json.positive(day.path("ask1Price")),
                                Json.positive(each.path("priceFilter").path("tickSize")),
                                Json.positive(day.path("prevPrice24h")),
                                Json.positive(day.path("turnover24h"))));
            }
        }
        return tickers.tickers();
    }

    private Collection<JsonNode> instruments(String category) throws IOException {
        final Map<String, JsonNode> bySymbol = new HashMap<>();
        String cursor = "";
        int known;
        do {
            known = bySymbol.size();
            final JsonNode page = body(get("instruments-info" + category + "&limit=1000"
                            + (cursor.isEmpty() ? "" : "&cursor=" + cursor)))
                    .path("result");
            bySymbol.putAll(Json.by("symbol", page.path("list")));
            cursor = page.path("nextPageCursor").asText(); // already percent-encoded
        } while (!cursor.isEmpty() && bySymbol.size() > known);
        return bySymbol.values();
    }

    /** Bybit reports its rate limit with HTTP 200. */
    private Http.Response get(String path) throws IOException {
        for (int retry = 0; ; retry++) {
            final Http.Response response = http.get(baseUrl + path, () -> limiter.acquire(1));
            if (retry == RETRIES || Json.parse(response).path("retCode").asInt() != RATE_LIMITED) {
                return response;
            }
            http.clock().pause(TimeUnit.SECONDS.toMillis(1L << retry));
        }
    }

    private static JsonNode body(Http.Response response) throws IOException {
        final JsonNode body = Json.parse(response);
        if (!response.isOk() || !body.path("retCode").asText().equals("0")) {
            throw new IOException(response.describe());
        }
        return body;
    }
}
