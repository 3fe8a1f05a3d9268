package io.lockstep.venue.exchange.common;

/** A rejected request. It is an expected event, and has no stack trace. */
public final class Refusal extends Exception {
    private final transient VenueError error;

    public Refusal(VenueError error) {
        super(error.message(), null, false, false);
        this.error = error;
    }

    public VenueError error() {
        return error;
    }
}
