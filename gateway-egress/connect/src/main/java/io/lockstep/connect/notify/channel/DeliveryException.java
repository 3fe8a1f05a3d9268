package io.lockstep.connect.notify.channel;

import java.io.IOException;
import java.time.Duration;

/** A message was not accepted. The text contains no secret. */
public final class DeliveryException extends IOException {
    private static final long serialVersionUID = 1;

    private final Duration retryAfter;

    public DeliveryException(String message, Duration retryAfter) {
        super(message);
        this.retryAfter = retryAfter;
    }

    /** How long the service asked its client to wait; zero if it did not. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
