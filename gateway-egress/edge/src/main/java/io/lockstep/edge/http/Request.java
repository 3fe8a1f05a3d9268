package io.lockstep.edge.http;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request. The body is not copied, and must not be modified.
 *
 * @param path still percent-encoded, so that a segment can contain a slash
 * @param bearer the API key or access token from the Authorization header
 * @param commandKey the Idempotency-Key header
 * @param isNewKey whether the client declares that it has only just generated that key
 * @param from the client's address, without the port
 * @param port the edge's port as the client sees it, which differs through a tunnel
 */
@SuppressWarnings("ArrayRecordComponent")
public record Request(
        String method,
        String path,
        Map<String, String> query,
        Map<String, String> cookies,
        @Nullable String bearer,
        @Nullable String commandKey,
        boolean isNewKey,
        String from,
        int port,
        byte[] body) {
    public static final String NEW_KEY = "Idempotency-Key-New";

    public Request {
        query = Map.copyOf(query);
        cookies = Map.copyOf(cookies);
    }

    /** The name of the session cookie. */
    public static String cookie(int port) {
        return "lockstep-" + port;
    }

    /** The session's secret; null without the cookie. */
    public @Nullable String sessionSecret() {
        return cookies.get(cookie(port));
    }

    /** A copy without a query parameter. */
    public Request without(String parameter) {
        final Map<String, String> rest = new HashMap<>(query);
        rest.remove(parameter);
        return new Request(method, path, rest, cookies, bearer, commandKey, isNewKey, from, port, body);
    }
}
