package io.lockstep.venue.server;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;

/** The announced spot delistings, which {@code exchangeInfo} does not show. */
final class DelistScheduleJson {
    static final String OPERATION = "GET spot/delist-schedule";

    private DelistScheduleJson() {}

    static Json.Body of(PaperVenue venue) {
        return json -> {
            json.writeStartArray();
            for (final Listing listing : venue.listings().in(Market.SPOT)) {
                final long expiryNs = listing.rules().terms().expiryNs();
                if (expiryNs != 0) {
                    json.writeStartObject();
                    json.writeNumberField("delistTime", VenueTime.toMs(expiryNs));
                    json.writeArrayFieldStart("symbols");
                    json.writeString(listing.symbol());
                    json.writeEndArray();
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
        };
    }
}
