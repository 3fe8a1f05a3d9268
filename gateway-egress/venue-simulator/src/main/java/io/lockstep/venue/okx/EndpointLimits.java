package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.face.RequestWindows;
import java.util.Map;

/** Enforces the low rate limits that OKX documents for account endpoints, by API key and in a sliding window. */
final class EndpointLimits {
    private static final VenueError TOO_MANY_REQUESTS = new VenueError(50011, "Too Many Requests", 429);

    private record Limit(int requests, long windowMs) {}

    private static final Map<String, Limit> LIMITS = Map.of(
            "GET account/bills", new Limit(5, 1_000),
            "GET account/bills-archive", new Limit(5, 2_000),
            "GET account/config", new Limit(5, 2_000),
            "GET account/trade-fee", new Limit(5, 2_000),
            "GET account/balance", new Limit(10, 2_000),
            "GET account/positions", new Limit(10, 2_000),
            "GET account/instruments", new Limit(20, 2_000),
            "GET trade/fills-history", new Limit(10, 2_000));

    private final RequestWindows windows = new RequestWindows();

    /** @throws Refusal if the request exceeds its endpoint's limit */
    void admit(String apiKey, String request, long nowMs) throws Refusal {
        final Limit limit = LIMITS.get(request);
        if (limit != null && !windows.admit(apiKey, request, limit.requests, limit.windowMs, nowMs)) {
            throw new Refusal(TOO_MANY_REQUESTS);
        }
    }
}
