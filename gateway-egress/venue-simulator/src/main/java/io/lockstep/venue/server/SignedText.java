package io.lockstep.venue.server;

import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.RequestSignature;
import java.util.TreeMap;

/** What a client signed, as the venue reads it. */
final class SignedText {
    private static final String SIGNATURE = "signature";

    private SignedText() {}

    /**
     * Of a REST request: the query and the body as they were sent, one behind the other, without the signature.
     *
     * @param query without the question mark, not decoded
     */
    static RequestSignature of(String query, String body, Parameters parameters) {
        final String signature = parameters.find(SIGNATURE);
        return new RequestSignature(without(query) + without(body), signature == null ? "" : signature, false);
    }

    private static String without(String text) {
        final StringBuilder rest = new StringBuilder(text.length());
        for (final String part : text.split("&", -1)) {
            if (!part.startsWith(SIGNATURE + "=")) {
                rest.append(rest.isEmpty() ? "" : "&").append(part);
            }
        }
        return rest.toString();
    }

    /** Of a web socket request: all parameters in the order of their names. */
    static RequestSignature of(Parameters parameters) {
        final TreeMap<String, String> sorted = new TreeMap<>(parameters.all());
        final String signature = sorted.remove(SIGNATURE);
        final StringBuilder text = new StringBuilder();
        sorted.forEach((name, value) ->
                text.append(text.isEmpty() ? "" : "&").append(name).append('=').append(value));
        return new RequestSignature(text.toString(), signature == null ? "" : signature, false);
    }
}
