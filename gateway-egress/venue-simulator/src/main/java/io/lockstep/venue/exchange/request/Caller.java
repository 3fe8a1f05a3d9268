package io.lockstep.venue.exchange.request;

import io.lockstep.venue.exchange.listing.Market;

/**
 * Who asks, and over what.
 *
 * @param apiKey empty where none was sent
 */
public record Caller(Lane lane, Market market, String apiKey, RequestSignature proof) {
    /** One that signs nothing. */
    public Caller(Lane lane, Market market, String apiKey) {
        this(lane, market, apiKey, RequestSignature.NONE);
    }
}
