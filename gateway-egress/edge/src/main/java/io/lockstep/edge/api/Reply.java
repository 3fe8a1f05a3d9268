package io.lockstep.edge.api;

import java.util.HashMap;
import java.util.Map;

/** A response body with its status and headers. */
record Reply<T>(int status, T body, Map<String, String> headers) {
    static <T> Reply<T> of(int status, T body) {
        return new Reply<>(status, body, Map.of());
    }

    /** A copy with one more header. */
    Reply<T> with(String header, String value) {
        final Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new Reply<>(status, body, more);
    }
}
