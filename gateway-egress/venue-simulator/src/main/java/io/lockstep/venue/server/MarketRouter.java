package io.lockstep.venue.server;

import io.lockstep.venue.exchange.common.Refusal;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;

/** Selects the market that serves a request. Called on Netty's thread. */
@FunctionalInterface
public interface MarketRouter {
    /** @throws Refusal if that market is not open */
    VenueHandlers route(HttpRequest request, Channel channel) throws Refusal;
}
