package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A paper venue restarts after its source has changed a symbol that is in its ledger. */
@Tag("slow")
final class ChangedSourceTest {
    private static final String BITCOIN = "spot:BTCUSDT\",\"usdm:BTCUSDT";

    @TempDir
    private Path directory;

    private static HttpResponse<String> request(RunningVenue venue, String method, String path) {
        return venue.ask(HttpRequest.newBuilder(
                        URI.create(venue.http() + "/api/v3/" + path + "&timestamp=" + System.currentTimeMillis()))
                .header("X-MBX-APIKEY", "stranger")
                .method(method, HttpRequest.BodyPublishers.noBody()));
    }

    private static HttpResponse<String> buy(RunningVenue venue, String symbol, String quantity) {
        return request(venue, "POST", "order?side=BUY&type=MARKET&symbol=" + symbol + "&quantity=" + quantity);
    }

    private static void fill(RunningVenue venue, String symbol, String quantity) {
        venue.await("a book", () -> venue.get("/api/v3/depth?symbol=" + symbol).statusCode() == 200);
        assertThat(buy(venue, symbol, quantity).body()).contains("\"FILLED\"");
    }

    private RunningVenue follow(RunningVenue exchange, String symbols) throws Exception {
        return new RunningVenue(
                directory.resolve("paper"),
                "strangers=true",
                "source=" + exchange.http(),
                "symbols=[\"" + symbols + "\"]");
    }

    @Test
    void shouldCloseASymbolThatThePlayedSourceHasDropped() throws Exception {
        try (RunningVenue venue = new RunningVenue(directory, "strangers=true", "source=synthetic:SOLUSDT")) {
            fill(venue, "SOLUSDT", "1");
        }
        try (RunningVenue venue = new RunningVenue(directory, "strangers=true")) {
            assertThat(request(venue, "GET", "myTrades?symbol=SOLUSDT").body()).contains("\"qty\"");
            assertThat(buy(venue, "SOLUSDT", "1").body()).contains("Market is closed");
        }
        try (RunningVenue venue = new RunningVenue(directory, "strangers=true", "source=synthetic:SOLUSDT")) {
            fill(venue, "SOLUSDT", "1");
        }
    }

    @Test
    void shouldAcceptAFinerStepAndKeepItsTradesAfterARestart() throws Exception {
        try (RunningVenue venue = new RunningVenue(directory, "strangers=true")) {
            fill(venue, "BTCUSDT", "0.001");
            assertThat(buy(venue, "BTCUSDT", "0.001233").body()).contains("LOT_SIZE");
            venue.ask(HttpRequest.newBuilder(venue.admin("/admin/event?quantity-step=0.000003&symbol=spot:BTCUSDT"))
                    .POST(HttpRequest.BodyPublishers.noBody()));
            assertThat(buy(venue, "BTCUSDT", "0.001").body()).contains("LOT_SIZE");
            fill(venue, "BTCUSDT", "0.001233");
        }
        try (RunningVenue venue = new RunningVenue(directory, "strangers=true")) {
            assertThat(request(venue, "GET", "allOrders?symbol=BTCUSDT").body())
                    .contains("\"executedQty\":\"0.00123300\"");
        }
    }

    @Test
    void shouldMoveOnlyASyntheticMarketToAPriceLevel() throws Exception {
        try (RunningVenue exchange = new RunningVenue(directory.resolve("exchange"));
                RunningVenue venue = follow(exchange, BITCOIN)) {
            assertThat(movePrices(venue, "0.9")).contains("needs the source synthetic");
            for (final String invalid : List.of("0", "0.49", "2.01", "low")) {
                assertThat(movePrices(exchange, invalid)).contains("must be 0.5 to 2");
            }

            assertThat(movePrices(exchange, "0.75")).contains("done");

            exchange.await(
                    "a bid near 45,000",
                    () -> exchange.get("/api/v3/ticker/bookTicker?symbol=BTCUSDT")
                            .body()
                            .matches(".*\"bidPrice\":\"4[45]\\d{3}\\..*"));
        }
    }

    private static String movePrices(RunningVenue venue, String level) throws Exception {
        return venue.ask(HttpRequest.newBuilder(venue.admin("/admin/event?price-level=" + level))
                        .POST(HttpRequest.BodyPublishers.noBody()))
                .body();
    }

    @Test
    void shouldKeepItsTradesAfterARemovedPairAndACoarserStepAtTheExchange() throws Exception {
        try (RunningVenue exchange = new RunningVenue(directory.resolve("exchange"))) {
            try (RunningVenue venue = follow(exchange, BITCOIN + "\",\"spot:ETHUSDT")) {
                fill(venue, "BTCUSDT", "0.00123");
                fill(venue, "ETHUSDT", "0.1");
            }
            exchange.ask(HttpRequest.newBuilder(exchange.admin("/admin/event?quantity-step=0.01&symbol=spot:BTCUSDT"))
                    .POST(HttpRequest.BodyPublishers.noBody()));
            try (RunningVenue venue = follow(exchange, BITCOIN)) {
                assertThat(request(venue, "GET", "myTrades?symbol=ETHUSDT").body())
                        .contains("\"qty\"");
                assertThat(buy(venue, "BTCUSDT", "0.00123").body()).contains("LOT_SIZE");
                fill(venue, "BTCUSDT", "0.01");
            }
        }
    }
}
