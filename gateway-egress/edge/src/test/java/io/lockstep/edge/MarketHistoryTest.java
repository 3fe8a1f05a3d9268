package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.log.Side;
import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.SeriesWriter;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MarketHistoryTest {
    private static final long START_MS = Instant.parse("2024-01-01T00:00:00Z").toEpochMilli();
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    private Path folder;

    private void add(String venue, String symbol, DataKind kind, LongFunction<Row> row) throws IOException {
        final Series series =
                new Series(venue, Symbol.parse(symbol), kind, kind == DataKind.CANDLES ? Interval.parse("1h") : null);
        try (SeriesWriter writer = new HistoryCache(folder).writer(series)) {
            writer.addComplete(
                    new TimeRange(START_MS, START_MS + 9 * HOUR_MS),
                    LongStream.range(0, 9).mapToObj(row).toList());
        }
    }

    private static Row candle(long hour) {
        final BigDecimal price = BigDecimal.valueOf(1_412 + hour, 8);
        return new Row.Candle(START_MS + hour * HOUR_MS, price, price, price, price, BigDecimal.TEN, BigDecimal.ZERO);
    }

    @Test
    void shouldServeTheCacheInPages() throws IOException, InterruptedException {
        add("binance", "SHIBUSDT.spot", DataKind.CANDLES, MarketHistoryTest::candle);
        add("okx", "SHIBUSDT.spot", DataKind.CANDLES, MarketHistoryTest::candle);
        add(
                "okx",
                "BTC-USDT-SWAP",
                DataKind.TRADES,
                i -> new Row.Trade(START_MS + i / 3, i + 1, Side.BUY, BigDecimal.TEN, BigDecimal.ONE));
        add(
                "okx",
                "BTC-USDT-SWAP",
                DataKind.FUNDING,
                i -> new Row.Funding(START_MS + i * HOUR_MS, new BigDecimal("-0.0001")));
        try (Edge edge = PlayMain.edge(new PlayCell(1_700_000_000_000_000_000L, 1), 0, folder);
                Browser browser = new Browser(edge.linkFor("admin"))) {
            final Function<String, JsonNode> get = path -> {
                try {
                    return new ObjectMapper()
                            .readTree(browser.get("/v1/history" + path).body());
                } catch (IOException | InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            };
            assertThat(get.apply("").get("data")).hasSize(4);

            final JsonNode candles = get.apply("/candles?symbol=SHIB-USDT.okx&interval=4h&limit=1");
            assertThat(candles.get("data").get(0).toString())
                    .isEqualTo(
                            "{'time':'T','open':'0.00001412','high':'0.00001415','low':'0.00001412','close':'0.00001415','volume':'40'}"
                                    .replace('\'', '"')
                                    .replace("T", candles.at("/data/0/time").asText()));
            final JsonNode rest = get.apply("/candles?symbol=SHIBUSDT&venue=okx&interval=4h&from="
                    + candles.get("next").asText());
            assertThat(rest.get("data")).hasSize(1);
            assertThat(rest.has("next")).isFalse();

            final JsonNode trades = get.apply("/trades?symbol=BTCUSDT&limit=4");
            assertThat(trades.findValuesAsText("id")).containsExactly("1", "2", "3", "4", "5", "6");
            assertThat(get.apply("/trades?symbol=BTCUSDT&from="
                                    + trades.get("next").asText())
                            .findValuesAsText("id"))
                    .containsExactly("7", "8", "9");
            assertThat(get.apply("/funding?symbol=BTCUSDT.usdm&to=2024-01-01T01:00")
                            .findValuesAsText("rate"))
                    .containsExactly("-0.0001");

            Map.of(
                            "/candles?symbol=SHIBUSDT&interval=1h", "from binance and okx",
                            "/candles?symbol=SHIB-USDT.okx&interval=5m", "no candles that 5m is a multiple of",
                            "/candles?symbol=SHIBUSDT", "interval: this field is required",
                            "/trades?symbol=ETHUSDT", "no trades of ETHUSDT",
                            "/trades?symbol=../x", "is not a symbol",
                            "/trades?symbol=BTCUSDT&from=yesterday", "is not a valid time")
                    .forEach((path, detail) ->
                            assertThat(get.apply(path).path("detail").asText()).contains(detail));
        }
    }
}
