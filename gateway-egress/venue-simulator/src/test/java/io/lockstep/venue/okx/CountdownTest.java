package io.lockstep.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.process.net.Mailbox;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.Restrictions;
import io.lockstep.venue.server.ServerSettings;
import io.lockstep.venue.server.VenueHandlers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** OKX's cancel-all-after, in a time of the test's own. */
final class CountdownTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Mailbox mailbox = new Mailbox(16);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final PaperVenue venue;
    private long nowNs = 1_800_000_000L * SECOND_NS;

    CountdownTest() throws IOException {
        venue = PaperVenue.unwritten(
                nowNs,
                new Listings(FeedFactory.rules("synthetic", FeedFactory.instruments("synthetic"))),
                new Fees(0, 0, 0, 0),
                new Latency(new Latency.Bounds(0, 0, 0, 0), 1),
                Map.of("USDT", 1_000_000_000_000L));
        final VenueHandlers handlers = new VenueHandlers(
                venue,
                new ServerSettings(
                        Map.of(Market.SPOT, List.of(), Market.USDM, List.of()),
                        Long.MAX_VALUE,
                        Long.MAX_VALUE,
                        FaultPlan.none()),
                mailbox);
        handlers.add(new OkxFace(
                venue,
                FaultPlan.none(),
                new OkxSettings(new Passphrases(Map.of()), false, List.of()),
                Restrictions.NONE,
                () -> {}));
        handlers.serve(channel);
    }

    private void pass(long seconds) {
        nowNs += seconds * SECOND_NS;
        venue.advance(nowNs, nowNs);
    }

    private String ask(String line, String body) {
        final String request =
                line + " HTTP/1.1\r\nOK-ACCESS-KEY: anybody\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        channel.writeInbound(Unpooled.copiedBuffer(request.replace('\'', '"'), StandardCharsets.US_ASCII));
        mailbox.drain(16);
        final StringBuilder answer = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            pass(0);
            channel.runPendingTasks();
        }
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            answer.append(part.toString(StandardCharsets.UTF_8));
            part.release();
        }
        return answer.toString();
    }

    private void place(String tag) {
        assertThat(ask(
                        "POST /api/v5/trade/order",
                        "{'instId':'BTC-USDT','tdMode':'cash','side':'buy','ordType':'limit','px':'100','sz':'1','tag':'"
                                + tag + "'}"))
                .contains("\"sCode\":\"0\"");
    }

    private String open() {
        return ask("GET /api/v5/trade/orders-pending", "");
    }

    @Test
    void shouldCancelWhenNobodyHasCalled() {
        place("a");
        place("b");
        assertThat(ask("POST /api/v5/trade/cancel-all-after", "{'timeOut':'10','tag':'a'}"))
                .contains("\"triggerTime\":\"1800000010000\"");
        pass(9);
        ask("POST /api/v5/trade/cancel-all-after", "{'timeOut':'10','tag':'a'}");
        pass(9);
        assertThat(open()).as("it was told again").contains("\"tag\":\"a\"", "\"tag\":\"b\"");
        pass(1);
        assertThat(open()).as("only those of the tag").contains("\"tag\":\"b\"").doesNotContain("\"tag\":\"a\"");
        assertThat(ask("GET /api/v5/trade/orders-history?instType=SPOT", "")).contains("\"tag\":\"a\"");

        ask("POST /api/v5/trade/cancel-all-after", "{'timeOut':'10'}");
        ask("POST /api/v5/trade/cancel-all-after", "{'timeOut':'0'}");
        pass(60);
        assertThat(open()).as("it was stopped").contains("\"tag\":\"b\"");
        ask("POST /api/v5/trade/cancel-all-after", "{'timeOut':'10'}");
        pass(10);
        assertThat(open()).contains("\"data\":[]");
    }
}
