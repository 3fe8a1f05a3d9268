package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Enforces the low rate limits that OKX documents for account endpoints, by API key and in a sliding window. */
final class EndpointLimits {
    private static final VenueError TOO_MANY_REQUESTS = new VenueError(50011, "Too Many Requests", 429);
    private static final int MAX_WINDOWS = 10_000;

    private record Limit(int requests, long windowMs) {}

    private record Key(String apiKey, String request) {}

    private static final Map<String, Limit> LIMITS = Map.of(
            "GET account/bills", new Limit(5, 1_000),
            "GET account/bills-archive", new Limit(5, 2_000),
            "GET account/config", new Limit(5, 2_000),
            "GET account/trade-fee", new Limit(5, 2_000),
            "GET account/balance", new Limit(10, 2_000),
            "GET account/positions", new Limit(10, 2_000),
            "GET account/instruments", new Limit(20, 2_000),
            "GET trade/fills-history", new Limit(10, 2_000));

    private final Map<Key, Deque<Long>> admittedMs = new HashMap<>();

    /** @throws Refusal if the request exceeds its endpoint's limit */
    void admit(String apiKey, String request, long nowMs) throws Refusal {
        final Limit limit = LIMITS.get(request);
        if (limit == null) {
            return;
        }
        if (admittedMs.size() > MAX_WINDOWS) {
            admittedMs.clear();
        }
        final Deque<Long> window = admittedMs.computeIfAbsent(new Key(apiKey, request), _ -> new ArrayDeque<>());
        window.removeIf(timeMs -> nowMs - timeMs >= limit.windowMs);
        if (window.size() >= limit.requests) {
            throw new Refusal(TOO_MANY_REQUESTS);
        }
        window.add(nowMs);
    }
}
