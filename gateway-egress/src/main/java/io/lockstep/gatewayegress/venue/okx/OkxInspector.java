package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.okx.Dialect;
import io.lockstep.gatewayingress.feed.okx.ExchangeInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** OKX's part of the account check. */
final class OkxInspector implements AccountInspector {
    private static final String UNKNOWN_INSTRUMENT = "\"code\":\"51001\"";

    private final Client client;
    private final Venue venue;

    OkxInspector(Client client) {
        this.client = client;
        venue = Venue.valueOf(client.venue().name());
    }

    @Override
    public List<FeedInstrument> rules(List<InstrumentKey> wanted) throws IOException {
        final List<FeedInstrument> found = new ArrayList<>();
        for (final InstrumentKey key : wanted) {
            final String text =
                    get("/api/v5/public/instruments?instType=" + Dialect.instType(venue) + "&instId=" + key.symbol());
            if (!text.contains(UNKNOWN_INSTRUMENT)) {
                final byte[] body = text.getBytes(StandardCharsets.UTF_8);
                found.addAll(ExchangeInfo.parse(venue, body, body.length, List.of(key)));
            }
        }
        return found;
    }

    @Override
    public String lastPrice(String symbol) throws IOException {
        final String last = FlatJson.only(FlatJson.parse(get("/api/v5/market/ticker?instId=" + symbol)))
                .text("data.0.last");
        return last.isEmpty() ? "0" : last;
    }

    /** Demo trading has the host of the real exchange, and is selected by a header. */
    private String get(String path) throws IOException {
        return client.get(client.host(), path, client.isTestnet() ? Map.of("x-simulated-trading", "1") : Map.of());
    }
}
