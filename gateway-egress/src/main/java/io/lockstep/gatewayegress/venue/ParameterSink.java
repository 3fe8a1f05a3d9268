package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.Decimals;

/** Receives a request's parameters, each name once. The typed methods let an implementation avoid creating strings. */
@FunctionalInterface
public interface ParameterSink {
    void put(String name, String value);

    default void putNumber(String name, long value) {
        put(name, Long.toString(value));
    }

    /** As {@link Decimals#plain}. */
    default void putDecimal(String name, long value, int exponent) {
        put(name, Decimals.plain(value, exponent));
    }

    default void putClientOrderId(String name, ClientOrderId id) {
        put(name, id.text());
    }
}
