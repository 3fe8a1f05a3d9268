package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.log.FillOrigin;

/**
 * An order as the venue tells of it.
 *
 * @param clientOrderId the name it was given, by us or by somebody else
 * @param status where it stands
 * @param origin whether the venue itself made it, to close a position
 * @param filledQuantity the executed quantity of a FILLED order as a decimal number, which is less than was ordered if the venue
 *     shrank the order; empty in every other status
 */
public record VenueOrder(
        String clientOrderId, long venueOrderId, Status status, FillOrigin origin, String filledQuantity) {
    public VenueOrder {
        filledQuantity = status == Status.FILLED ? filledQuantity : "";
    }

    /** That somebody placed. */
    public VenueOrder(String clientOrderId, long venueOrderId, Status status) {
        this(clientOrderId, venueOrderId, status, FillOrigin.ORDER, "");
    }

    /** Where an order stands at the venue. */
    public enum Status {
        /** On the book, filled in part or not at all. */
        OPEN,
        FILLED,
        CANCELLED,
        REJECTED,
        EXPIRED
    }
}
