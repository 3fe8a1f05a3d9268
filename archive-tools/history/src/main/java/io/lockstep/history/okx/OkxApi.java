package io.lockstep.history.okx;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.lockstep.marketfiles.events.Market;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The public history endpoints. They return the newest rows first, and {@code after} asks for older ones. */
final class OkxApi implements RestSource.Api {
    /** Stocks, commodities, currencies and bonds need a disclaimer, which each sub-account accepts separately. */
    private static final Set<String> CRYPTO_CATEGORIES = Set.of("", "1");

    /** Trades and funding rates are kept for three months, the shortest of which have 89 days. */
    private static final Duration RETENTION = Duration.ofDays(89);

    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /** From this length on, OKX's default candles are aligned to UTC+8. */
    private static final long FIRST_ZONED_MS = 6 * HOUR_MS;

    private static final String UNKNOWN_INSTRUMENT = "51001";

    /** @param contractSize the base asset in one unit of a trade's size; 1 for spot */
    record Listing(String id, BigDecimal contractSize) {}

    private final Http http;
    private final String baseUrl;
    private final RateLimiter limiter;
    private final Map<Market, Map<String, Listing>> listings = new EnumMap<>(Market.class);

    OkxApi(Http http, String host) {
        this.http = http;
        this.baseUrl = host + "/api/v5/";
        // Candles and trades allow 20 requests in 2 s, and funding rates and the time 10; the latter count double.
        this.limiter = new RateLimiter(http.clock(), 16, Duration.ofSeconds(2));
    }

    @Override
    public long serverTimeMs() throws IOException {
        return Json.timeMs(data(get("public/time", 2)).path(0).path("ts"));
    }

    @Override
    public @Nullable Duration retention(DataKind kind) {
        return kind.hasInterval() ? null : RETENTION;
    }

    @Override
    public @Nullable BigDecimal contractSize(Series series) throws IOException {
        return series.isSpot() ? null : listing(series).contractSize();
    }

    @Override
    public List<Row> fetch(Series series, TimeRange period, LongConsumer progress) throws IOException {
        final Listing listing = listing(series);
        final List<Row> rows = new ArrayList<>();
        String cursor = (series.kind() == DataKind.TRADES ? "&type=2" : "") + "&after=" + period.toMs();
        progress.accept(period.toMs());
        while (true) {
            final String query = "?instId=" + Http.encode(listing.id()) + cursor;
            final List<Row> page = rows(
                    series,
                    listing,
                    switch (series.kind()) {
                        case CANDLES -> get("market/history-candles" + query + "&limit=300&bar=" + bar(series), 1);
                        case MARKS ->
                            get("market/history-mark-price-candles" + query + "&limit=100&bar=" + bar(series), 2);
                        case TRADES -> get("market/history-trades" + query + "&limit=100", 1);
                        case FUNDING -> get("public/funding-rate-history" + query + "&limit=100", 2);
                    });
            rows.addAll(page);
            // Many trades can share a millisecond, so they continue by id, and until one is older than the period.
            if (page.isEmpty()
                    || page.getLast().timeMs() < period.fromMs() + (series.kind() == DataKind.TRADES ? 0 : 1)) {
                return rows;
            }
            progress.accept(page.getLast().timeMs());
            final String next = page.getLast() instanceof Row.Trade trade
                    ? "&type=1&after=" + trade.id()
                    : "&after=" + page.getLast().timeMs();
            if (next.equals(cursor)) {
                throw new IOException(baseUrl + " returned the same page of " + series + " twice");
            }
            cursor = next;
        }
    }

    private static String bar(Series series) {
        final String interval = String.valueOf(series.interval());
        return series.stepMs() < HOUR_MS
                ? interval
                : interval.toUpperCase(Locale.ROOT) + (series.stepMs() >= FIRST_ZONED_MS ? "utc" : "");
    }

    static List<Row> rows(Series series, Listing listing, Http.Response response) throws IOException {
        if (Json.parse(response).path("code").asText().equals(UNKNOWN_INSTRUMENT)) {
            throw UnavailableException.unknownSymbol(series);
        }
        final List<Row> rows = new ArrayList<>();
        for (final JsonNode row : data(response)) {
            switch (series.kind()) {
                case CANDLES -> {
                    if (Json.integer(row.path(8)) == 1) { // 0 is a candle that has not closed
                        rows.add(candle(row, series.isSpot()));
                    }
                }
                case MARKS -> {
                    if (Json.integer(row.path(5)) == 1) {
                        rows.add(Json.markCandle(row));
                    }
                }
                case TRADES ->
                    rows.add(new Row.Trade(
                            Json.timeMs(row.path("ts")),
                            Json.integer(row.path("tradeId")),
                            taker(row.path("side")),
                            Json.decimal(row.path("px")),
                            Json.decimal(row.path("sz")).multiply(listing.contractSize())));
                // fundingRate is the prediction, and realizedRate the rate that was paid.
                case FUNDING ->
                    rows.add(new Row.Funding(
                            Json.timeMs(row.path("fundingTime")), Json.decimal(row.path("realizedRate"))));
            }
        }
        return rows;
    }

    /** A swap's first volume is in contracts, and its second in the base asset. */
    private static Row candle(JsonNode row, boolean isSpot) throws IOException {
        return new Row.Candle(
                Json.timeMs(row.path(0)),
                Json.decimal(row.path(1)),
                Json.decimal(row.path(2)),
                Json.decimal(row.path(3)),
                Json.decimal(row.path(4)),
                Json.decimal(row.path(isSpot ? 5 : 6)),
                Json.decimal(row.path(7)));
    }

    List<Ticker> tickers(boolean isSpot) throws IOException {
        final String type = "?instType=" + (isSpot ? "SPOT" : "SWAP");
        final Map<String, JsonNode> days = Json.by("instId", data(get("market/tickers" + type, 1)));
        final TickerList tickers = new TickerList(isSpot ? Venue.OKX_SPOT : Venue.OKX_SWAP, http.listener());
        for (final JsonNode each : data(get("public/instruments" + type, 1))) {
            final String[] assets = each.path("instId").asText().split("-", -1);
            final JsonNode day = days.get(each.path("instId").asText());
            if (day != null
                    && assets.length > 1
                    && each.path("state").asText().equals("live")
                    && each.path("expTime").asLong() == 0
                    && CRYPTO_CATEGORIES.contains(each.path("instCategory").asText(""))
                    && (isSpot || each.path("ctType").asText().equals("linear"))) {
                tickers.add(
                        each.path("instId").asText(),
                        "{\"code\":\"0\",\"data\":[" + each + "]}",
                        () -> new Ticker(
                                assets[0],
                                assets[1],
                                Json.positive(day.path("last")),
                                Json.positive(day.path("bidPx")),
                                Json.positive(day.path("askPx")),
                                Json.positive(each.path("tickSz")),
                                Json.positive(day.path("open24h")),
                                // A swap's volume is in the base asset.
                                Json.positive(day.path("volCcy24h")) * (isSpot ? 1 : Json.positive(day.path("last")))));
            }
        }
        return tickers.tickers();
    }

    private static Side taker(JsonNode side) throws IOException {
        return switch (side.asText()) {
            case "buy" -> Side.BUY;
            case "sell" -> Side.SELL;
            default -> throw Json.unexpected("buy or sell", side);
        };
    }

    /** OKX's ids separate the assets, which the cache's symbols do not, so the list of instruments resolves them. */
    private Listing listing(Series series) throws IOException {
        Map<String, Listing> bySymbol = listings.get(series.symbol().market());
        if (bySymbol == null) {
            bySymbol = new HashMap<>();
            for (final JsonNode each :
                    data(get("public/instruments?instType=" + (series.isSpot() ? "SPOT" : "SWAP"), 1))) {
                final String id = each.path("instId").asText();
                // Swaps that are announced but not yet open have no contract size.
                if (series.isSpot()
                        || (each.path("ctType").asText().equals("linear") && Json.isDecimal(each.path("ctVal")))) {
                    bySymbol.put(
                            id.replaceFirst("-SWAP$", "").replace("-", ""),
                            new Listing(id, series.isSpot() ? BigDecimal.ONE : Json.decimal(each.path("ctVal"))));
                }
            }
            listings.put(series.symbol().market(), bySymbol);
        }
        final Listing listing = bySymbol.get(series.symbol().name());
        if (listing == null) {
            throw UnavailableException.unknownSymbol(series);
        }
        return listing;
    }

    private Http.Response get(String path, int weight) throws IOException {
        return http.get(baseUrl + path, () -> limiter.acquire(weight));
    }

    private static JsonNode data(Http.Response response) throws IOException {
        final JsonNode body = Json.parse(response);
        if (!response.isOk() || !body.path("code").asText().equals("0")) {
            throw new IOException(response.describe());
        }
        return Json.array(body.path("data"));
    }
}
