package io.lockstep.gatewayegress.conformance;

import io.lockstep.gatewayegress.venue.protocol.VenueWire;

/** The network and clock of a conformance run: real, simulated or recorded. */
public interface Environment extends VenueWire.Opener {
    /** Lets time pass until then, and delivers what arrives to the wire's listener. */
    void advanceTo(long timeNs);

    /** Whether the user has asked to stop. */
    default boolean isInterrupted() {
        return false;
    }
}
