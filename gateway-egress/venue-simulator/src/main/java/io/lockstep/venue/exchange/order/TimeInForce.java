package io.lockstep.venue.exchange.order;

/** Time in force, by the venue's names. */
public enum TimeInForce {
    /** Until it is cancelled. */
    GTC,
    /** What does not fill at once expires. */
    IOC,
    /** All at once, or nothing. */
    FOK,
    /** USD-M: until it is cancelled, and never as the taker. */
    GTX,
    /** USD-M: until a date. */
    GTD
}
