package io.lockstep.venue.face;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts requests by API key and endpoint in sliding windows. */
public final class RequestWindows {
    private static final int MAX_WINDOWS = 10_000;

    private final Map<List<String>, Deque<Long>> admittedMs = new HashMap<>();

    /** Counts a request, unless it exceeds the limit. */
    public boolean admit(String apiKey, String endpoint, int requests, long windowMs, long nowMs) {
        if (admittedMs.size() > MAX_WINDOWS) {
            admittedMs.clear();
        }
        final Deque<Long> window = admittedMs.computeIfAbsent(List.of(apiKey, endpoint), _ -> new ArrayDeque<>());
        window.removeIf(timeMs -> nowMs - timeMs >= windowMs);
        return window.size() < requests && window.add(nowMs);
    }
}
