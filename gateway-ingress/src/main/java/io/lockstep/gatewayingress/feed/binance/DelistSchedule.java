package io.lockstep.gatewayingress.feed.binance;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.live.KeyedEndpoint;
import io.lockstep.gatewayingress.feed.protocol.FeedLimits;
import io.lockstep.gatewayingress.feed.protocol.Json;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import io.lockstep.process.net.VenueBodies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binance's announced spot delistings, which its trading rules do not show. */
public final class DelistSchedule {
    public static final String KEY_HEADER = "X-MBX-APIKEY";

    private static final Logger LOG = LoggerFactory.getLogger(DelistSchedule.class);

    private volatile Map<String, Long> timesMs = Map.of();

    /** The documents class the request as unsigned market data, but list a timestamp as mandatory. */
    public static String path(long nowMs) {
        return "/sapi/v1/spot/delist-schedule?timestamp=" + nowMs;
    }

    /** Returns each symbol's earliest delisting time, in milliseconds. */
    public static Map<String, Long> parse(byte[] body) throws IOException {
        final Map<String, Long> found = new HashMap<>();
        try (JsonParser json = Json.EXCHANGE_INFO.createParser(body)) {
            expect(json.nextToken() == JsonToken.START_ARRAY);
            while (json.nextToken() == JsonToken.START_OBJECT) {
                readEntry(json, found);
            }
            expect(json.currentToken() == JsonToken.END_ARRAY);
        }
        return found;
    }

    private static void readEntry(JsonParser json, Map<String, Long> found) throws IOException {
        final List<String> symbols = new ArrayList<>();
        long timeMs = 0;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            final JsonToken value = json.nextToken();
            if (name.equals("delistTime") && value == JsonToken.VALUE_NUMBER_INT) {
                timeMs = json.getLongValue();
            } else if (name.equals("symbols") && value == JsonToken.START_ARRAY) {
                while (json.nextToken() == JsonToken.VALUE_STRING) {
                    symbols.add(json.getText());
                }
                expect(json.currentToken() == JsonToken.END_ARRAY);
            } else {
                json.skipChildren();
            }
        }
        expect(timeMs > 0 && timeMs <= FeedLimits.TIME_MS);
        for (final String symbol : symbols) {
            found.merge(symbol, timeMs, Math::min);
        }
    }

    private static void expect(boolean isValid) throws RulesException {
        if (!isValid) {
            throw new RulesException("Binance's delisting schedule is not a list of times and symbols");
        }
    }

    /** A failure keeps the last schedule, because prices and stops must not depend on an API key. */
    void refresh(VenueBodies venues, KeyedEndpoint endpoint) {
        try {
            timesMs = parse(venues.withHeaders(endpoint.header(KEY_HEADER))
                    .get(endpoint.rest(), path(System.currentTimeMillis())));
        } catch (IOException e) {
            LOG.warn(
                    "cannot read Binance's spot delistings, so a new one does not block entries: {}. Check feed.live.binance.spot-delistings",
                    e.getMessage());
        }
    }

    /** An expiry in the past would block exits too, so it is ignored for a symbol that still trades. */
    FeedInstrument apply(FeedInstrument instrument, long nowMs) {
        final Long timeMs = instrument.venue() == Venue.BINANCE_SPOT ? timesMs.get(instrument.symbol()) : null;
        return timeMs == null || (timeMs <= nowMs && instrument.terms().status() == InstrumentStatus.TRADING)
                ? instrument
                : instrument.withTerms(instrument.terms().withExpiry(TimeUnit.MILLISECONDS.toNanos(timeMs)));
    }
}
