package io.lockstep.venue.server;

import io.lockstep.venue.exchange.common.Refusal;

/** Selects the market that serves a request. Called on Netty's thread. */
@FunctionalInterface
public interface MarketRouter {
    /** @throws Refusal if that market is not open */
    VenueHandlers route(String uri) throws Refusal;
}
