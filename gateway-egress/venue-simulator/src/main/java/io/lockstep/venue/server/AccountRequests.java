package io.lockstep.venue.server;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;

/** What accounts ask, over REST and over web socket alike: within the limits, and past the faults, to the venue. */
final class AccountRequests {
    private final PaperVenue venue;
    private final RateLimits limits;
    private final RequestFaults faults;
    private final Restrictions restrictions;

    AccountRequests(PaperVenue venue, RateLimits limits, RequestFaults faults, Restrictions restrictions) {
        this.restrictions = restrictions;
        this.venue = venue;
        this.limits = limits;
        this.faults = faults;
    }

    void ask(AccountApi api, String address, Caller caller, Parameters parameters, Reply reply) {
        final long nowMs = venue.time().epochMs();
        VenueError error = limits.admit(caller.market(), address, api.weight(caller.market()), nowMs);
        if (error == null && (api.changesOrders() || api == AccountApi.TEST) && !restrictions.keyMayTrade()) {
            error = VenueError.API_KEY_REFUSED;
        }
        if (error == null && api.newOrders() > 0) {
            error = limits.admitOrders(caller.market(), caller.apiKey(), api.newOrders(), nowMs);
            if (error != null && (api == AccountApi.PLACE || api == AccountApi.CANCEL_REPLACE)) {
                venue.orderRequests().refuseOrder(caller, parameters, error);
            }
        }
        if (error == null && api == AccountApi.ORDER_LIMITS) {
            tellOrderLimits(address, caller, parameters, reply);
        } else if (error == null) {
            faults.ask(api, caller, parameters, reply);
        } else {
            reply.send(error.httpStatus(), CommonJson.bytes(error));
        }
    }

    /** How many orders the account may place in which time; spot tells as well how many it has. */
    private void tellOrderLimits(String address, Caller caller, Parameters parameters, Reply reply) {
        final Market market = caller.market();
        final long nowMs = venue.time().epochMs();
        final Json.Body body = CommonJson.array(limits.of(market).stream()
                .filter(limit -> limit.kind() == RateLimit.Kind.ORDERS)
                .map(limit -> limit.json(
                        market == Market.SPOT ? limits.used(market, limit, address, caller.apiKey(), nowMs) : -1)));
        venue.ask(
                caller,
                parameters,
                outcome -> {
                    final byte[] json = MarketJson.of(market).bytes(outcome);
                    return () -> reply.send(outcome.httpStatus(), json);
                },
                new Outcome.Told(body));
    }
}
