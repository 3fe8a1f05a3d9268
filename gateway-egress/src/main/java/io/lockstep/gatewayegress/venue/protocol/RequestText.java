package io.lockstep.gatewayegress.venue.protocol;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.StringJoiner;

/** A request's parameters as text: what is signed, and what is sent. */
public final class RequestText {
    private RequestText() {}

    /** Percent-encoded and in their own order: a query, and what is signed of it. */
    public static String query(Map<String, String> params) {
        final StringJoiner text = new StringJoiner("&");
        params.forEach((name, value) -> text.add(name + "=" + encode(value)));
        return text.toString();
    }

    /** The signed form of a WebSocket request: see {@link JsonRequest}, which does this without allocation. */
    public static String sorted(Map<String, String> params) {
        return request(params).sorted().toString();
    }

    /** A WebSocket request: see {@link JsonRequest}. */
    public static String json(String id, String method, Map<String, String> params) {
        return request(params).json(id, method).toString();
    }

    private static JsonRequest request(Map<String, String> params) {
        final JsonRequest request = new JsonRequest();
        params.forEach(request::put);
        return request;
    }

    /** By RFC 3986: Java's own encoding is that of HTML forms. */
    private static String encode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isPlain(text.charAt(i))) {
                return URLEncoder.encode(text, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("*", "%2A")
                        .replace("%7E", "~");
            }
        }
        return text;
    }

    private static boolean isPlain(char c) {
        final boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        return isLetter || (c >= '0' && c <= '9') || c == '-' || c == '.' || c == '_';
    }
}
