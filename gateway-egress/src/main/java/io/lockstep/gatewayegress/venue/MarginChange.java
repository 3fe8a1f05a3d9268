package io.lockstep.gatewayegress.venue;

/** The margin settings that an instrument has, and those that it must get. */
public record MarginChange(VenueMargin current, boolean isIsolated, int leverage) {
    public boolean changesMode() {
        return current.isIsolated() != isIsolated;
    }

    public boolean isDone() {
        return !changesMode() && current.leverage() == leverage;
    }
}
