package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.protocol.VenueClock;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What goes with a REST request: who asks, when by the venue's clock, and a signature over time, method and path. */
final class RestHeaders {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    /** OKX rejects an older signature with 50102. */
    private static final long VALID_MS = 30_000;

    private final VenueKey key;
    private final VenueClock clock;
    private final boolean isDemo;

    /** @param isDemo whether it is the exchange's place to try things */
    RestHeaders(VenueKey key, VenueClock clock, boolean isDemo) {
        this.key = key;
        this.clock = clock;
        this.isDemo = isDemo;
    }

    Map<String, String> of(long nowNs, String pathAndQuery) {
        return signed(clock.venueMs(nowNs), "GET" + pathAndQuery);
    }

    /** @param deadlineNs the signature is backdated so that it expires then, because expTime does not apply to algo orders */
    Map<String, String> ofPost(long nowNs, long deadlineNs, String path, String body) {
        final long signedMs = Math.min(clock.venueMs(nowNs), TimeUnit.NANOSECONDS.toMillis(deadlineNs) - VALID_MS);
        final Map<String, String> headers = signed(signedMs, "POST" + path + body);
        headers.put("Content-Type", "application/json");
        return headers;
    }

    private Map<String, String> signed(long venueMs, String request) {
        final String time = TIME.format(Instant.ofEpochMilli(venueMs));
        final Map<String, String> headers = new LinkedHashMap<>();
        headers.put("OK-ACCESS-KEY", key.apiKey());
        headers.put("OK-ACCESS-SIGN", key.signer().signBase64(time + request));
        headers.put("OK-ACCESS-TIMESTAMP", time);
        headers.put("OK-ACCESS-PASSPHRASE", key.passphrase());
        headers.putAll(ofAnybody());
        return headers;
    }

    /** With what everybody may ask: which of its places is meant. */
    Map<String, String> ofAnybody() {
        return isDemo ? Map.of("x-simulated-trading", "1") : Map.of();
    }
}
