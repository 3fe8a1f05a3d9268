package io.lockstep.edge.http;

import java.util.HashMap;
import java.util.Map;

/** An HTTP response. The body is not copied, and must not be modified. */
@SuppressWarnings("ArrayRecordComponent")
public record Response(int status, String type, byte[] body, Map<String, String> headers) {
    public static final String JSON = "application/json";

    public Response {
        headers = Map.copyOf(headers);
    }

    /** A copy with one more header. */
    public Response with(String header, String value) {
        final Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new Response(status, type, body, more);
    }
}
