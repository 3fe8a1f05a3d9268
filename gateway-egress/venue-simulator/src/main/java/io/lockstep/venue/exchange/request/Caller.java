package io.lockstep.venue.exchange.request;

import io.lockstep.venue.exchange.listing.Market;

/**
 * The account and connection of a request.
 *
 * @param apiKey empty where none was sent
 */
public record Caller(Lane lane, Market market, String apiKey, RequestSignature proof) {
    /** One that signs nothing. */
    public Caller(Lane lane, Market market, String apiKey) {
        this(lane, market, apiKey, RequestSignature.NONE);
    }
}
