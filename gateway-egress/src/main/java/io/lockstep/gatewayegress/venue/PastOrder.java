package io.lockstep.gatewayegress.venue;

import java.util.concurrent.TimeUnit;

/** An order or stop in a venue's history. Some venues also list open orders there. */
public record PastOrder(VenueOrder order, long createdMs) {
    public long createdNs() {
        return TimeUnit.MILLISECONDS.toNanos(createdMs);
    }
}
