package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A paper venue that plays OKX's live market, which here is another paper venue's: our own OKX feed brings it. */
@Tag("slow")
final class OkxMarketTest {
    private static final Pattern LAST = Pattern.compile("\"last\":\"([0-9.]+)\"");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void shouldPlayTheMarketOfOkx() throws Exception {
        try (RunningVenue exchange = new RunningVenue(directory.resolve("exchange"));
                RunningVenue paper = new RunningVenue(
                        directory.resolve("paper"), "source=okx:" + exchange.http(), "symbols=[BTC-USDT]")) {
            final String instruments = "/api/v5/public/instruments?instType=SWAP&instId=BTC-USDT-SWAP";
            assertThat(paper.get(instruments).body())
                    .as("contracts and steps are the exchange's")
                    .contains("\"ctVal\":\"0.01\"", "\"lotSz\":\"0.1\"", "\"tickSz\":\"0.1\"");
            for (final String instId : new String[] {"BTC-USDT", "BTC-USDT-SWAP"}) {
                final BigDecimal there = last(exchange, instId);
                assertThat(last(paper, instId))
                        .isBetween(there.multiply(new BigDecimal("0.99")), there.multiply(new BigDecimal("1.01")));
            }
            assertThat(paper.get("/api/v5/market/books?instId=BTC-USDT-SWAP&sz=5")
                            .body())
                    .contains("\"asks\":[[\"");
        }
    }

    private static BigDecimal last(RunningVenue venue, String instId) {
        final Matcher last =
                LAST.matcher(venue.get("/api/v5/market/ticker?instId=" + instId).body());
        assertThat(last.find()).isTrue();
        return new BigDecimal(last.group(1));
    }
}
