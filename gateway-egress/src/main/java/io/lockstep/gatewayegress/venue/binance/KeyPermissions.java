package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.AccountReview.Rights;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The request for a Binance API key's permissions. Only the spot host serves it, for USD-M keys too, and testnets do not. */
public final class KeyPermissions {
    private KeyPermissions() {}

    /** The signed path and query. */
    public static String request(VenueKey key, long venueMs) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("timestamp", Long.toString(venueMs));
        if (key.signer().isSigning()) {
            params.put("signature", key.signer().sign(RequestText.query(params)));
        }
        return "/sapi/v1/account/apiRestrictions?" + RequestText.query(params);
    }

    public static Map<String, String> headers(VenueKey key) {
        return Map.of("X-MBX-APIKEY", key.apiKey());
    }

    public static Rights read(Venue venue, String body) throws IOException {
        final FlatJson json = FlatJson.only(FlatJson.parse(body));
        final boolean mayTrade =
                json.flag(venue == Venue.BINANCE_SPOT ? "enableSpotAndMarginTrading" : "enableFutures");
        return new Rights(true, mayTrade, json.flag("enableWithdrawals"), json.flag("ipRestrict"));
    }
}
