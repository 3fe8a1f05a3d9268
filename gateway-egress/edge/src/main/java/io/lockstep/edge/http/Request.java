package io.lockstep.edge.http;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a client wants; nobody changes the body.
 *
 * @param path as it was sent: a part of it may be any text, with a %2F in place of a slash
 * @param query the parameters behind the path, each once
 * @param token of the session, from the cookie; null where there is none
 * @param key of a program, from the Authorization header; null where there is none
 * @param commandKey from the Idempotency-Key header; null where there is none
 * @param from the client's address, without the port
 * @param port under which the client finds the edge: browsers send the cookies of all ports of a machine to each, and the other
 *     end of a tunnel looks like another port
 */
@SuppressWarnings("ArrayRecordComponent")
public record Request(
        String method,
        String path,
        Map<String, String> query,
        @Nullable String token,
        @Nullable String key,
        @Nullable String commandKey,
        String from,
        int port,
        byte[] body) {
    public Request {
        query = Map.copyOf(query);
    }

    /** What the cookie of a session is called. */
    public static String cookie(int port) {
        return "lockstep-" + port;
    }

    /** The name of the API key, which precedes its secret; empty without a key. */
    public String keyName() {
        return key == null ? "" : key.substring(0, Math.max(0, key.indexOf('.')));
    }
}
