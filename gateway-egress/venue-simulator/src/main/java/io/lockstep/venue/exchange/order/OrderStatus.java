package io.lockstep.venue.exchange.order;

/** The states of an accepted order, by the venue's names. */
public enum OrderStatus {
    NEW,
    PARTIALLY_FILLED,
    FILLED,
    CANCELED,
    EXPIRED;

    /** Whether it is on the book, or on its way there. */
    public boolean isOpen() {
        return this == NEW || this == PARTIALLY_FILLED;
    }
}
