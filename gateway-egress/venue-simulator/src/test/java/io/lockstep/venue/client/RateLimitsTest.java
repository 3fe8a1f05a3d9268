package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whoever asks too much is told so in time, then refused, then banned. The counts begin anew with each minute and day, so the venue's
 * clock moves only when a test moves it.
 */
@Tag("slow")
final class RateLimitsTest {
    private static final String DEPTH = "/fapi/v1/depth?symbol=BTCUSDT&limit=1000";
    private static final int DEPTH_WEIGHT = 20;

    private final AtomicLong nowMs =
            new AtomicLong(Instant.parse("2026-03-01T23:59:15Z").toEpochMilli());

    @TempDir
    private Path directory;

    private RunningVenue open(String... settings) throws Exception {
        return new RunningVenue(directory, () -> TimeUnit.MILLISECONDS.toNanos(nowMs.get()), settings);
    }

    /** Returns when the venue has seen it. */
    private void pass(RunningVenue venue, Duration time) {
        final String thenMs = Long.toString(nowMs.addAndGet(time.toMillis()));
        venue.await("the new time", () -> venue.get("/api/v3/time").body().contains(thenMs));
    }

    @Test
    void shouldRefuseTooMuchWeightAndBanWhoeverGoesOn() throws Exception {
        try (RunningVenue venue = open("limits.usdm-weight-1m=3000")) {
            final long used = weight(venue.get("/api/v3/ping"));
            assertThat(weight(venue.get("/api/v3/exchangeInfo"))).isEqualTo(used + 20);

            final HttpResponse<String> refused = askWhile(200, venue);
            assertThat(refused.statusCode()).isEqualTo(429);
            assertThat(refused.body()).contains("\"code\":-1003");
            assertThat(refused.headers().firstValue("Retry-After")).contains("46");
            assertThat(refused.headers().firstValue("Date").orElseThrow())
                    .matches("\\w{3}, \\d\\d \\w{3} \\d{4} [0-9:]{8} GMT");

            pass(venue, Duration.ofSeconds(45));
            assertThat(weight(venue.get(DEPTH))).isEqualTo(DEPTH_WEIGHT);

            assertThat(askWhile(200, venue).statusCode()).isEqualTo(429);
            assertThat(askWhile(429, venue).statusCode()).isEqualTo(418);
        }
    }

    /** @return the first other answer */
    private static HttpResponse<String> askWhile(int status, RunningVenue venue) {
        HttpResponse<String> answer = venue.get(DEPTH);
        for (int i = 0; i < 200 && answer.statusCode() == status; i++) {
            answer = venue.get(DEPTH);
        }
        return answer;
    }

    private static long weight(HttpResponse<String> answer) {
        return Long.parseLong(
                answer.headers().firstValue("X-MBX-USED-WEIGHT-1M").orElseThrow());
    }

    @Test
    void shouldCountOrdersOfAnAccountAndForgetThoseThatFill() throws Exception {
        try (RunningVenue venue = open("strangers=true", "limits.spot-orders-1d=2")) {
            final String resting = "&type=LIMIT&timeInForce=GTC&price=1000";
            assertThat(count(place(venue, resting))).isEqualTo(1);
            assertThat(count(place(venue, "&type=MARKET"))).isEqualTo(1);
            assertThat(count(place(venue, resting))).isEqualTo(2);
            final HttpResponse<String> refused = place(venue, resting);
            assertThat(refused.statusCode()).isEqualTo(429);
            assertThat(refused.body()).contains("\"code\":-1015");

            // The ledger has a line for each request, also of those that are refused.
            final String ledger = venue.ask(HttpRequest.newBuilder(venue.admin("/admin/ledger")))
                    .body();
            assertThat(ledger.lines().filter(line -> line.contains("\"fact\":\"order\"")))
                    .hasSize(4);
            assertThat(ledger.lines().filter(line -> line.contains("\"fact\":\"rejected\"")))
                    .singleElement()
                    .asString()
                    .contains("-1015");

            pass(venue, Duration.ofSeconds(45));
            assertThat(count(place(venue, resting))).as("on the next day").isEqualTo(1);
        }
    }

    private static long count(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Long.parseLong(
                answer.headers().firstValue("X-MBX-ORDER-COUNT-1D").orElseThrow());
    }

    private HttpResponse<String> place(RunningVenue venue, String terms) {
        return venue.ask(HttpRequest.newBuilder(URI.create(venue.http()
                        + "/api/v3/order?symbol=BTCUSDT&side=BUY&quantity=0.01" + terms + "&timestamp=" + nowMs.get()))
                .header("X-MBX-APIKEY", "paper")
                .POST(HttpRequest.BodyPublishers.noBody()));
    }
}
