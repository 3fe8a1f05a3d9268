package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * An order as the venue tells of it.
 *
 * @param clientOrderId the name it was given, by us or by somebody else
 * @param status where it stands
 * @param origin whether the venue itself made it, to close a position
 * @param filledQuantity the executed quantity of an ended order as a decimal number; empty if it is open, or ended without a fill. A
 *     FILLED order has less than was ordered if the venue shrank it
 * @param stop null unless the venue has given the terms of a stop
 */
public record VenueOrder(
        String clientOrderId,
        long venueOrderId,
        Status status,
        FillOrigin origin,
        String filledQuantity,
        @Nullable Stop stop) {
    /** The numbers are decimal, as the venue sent them. */
    public record Stop(Side side, String quantity, String triggerPrice) {}

    public VenueOrder {
        filledQuantity =
                status == Status.FILLED || (status != Status.OPEN && !isZero(filledQuantity)) ? filledQuantity : "";
    }

    public VenueOrder(
            String clientOrderId, long venueOrderId, Status status, FillOrigin origin, String filledQuantity) {
        this(clientOrderId, venueOrderId, status, origin, filledQuantity, null);
    }

    /** That somebody placed. */
    public VenueOrder(String clientOrderId, long venueOrderId, Status status) {
        this(clientOrderId, venueOrderId, status, FillOrigin.ORDER, "");
    }

    /** Venues give an ordinary order an empty or zero trigger price; it is returned unchanged. */
    public VenueOrder withStop(String side, String quantity, String triggerPrice) throws IOException {
        if (isZero(triggerPrice)) {
            return this;
        } else if (!side.equalsIgnoreCase("buy") && !side.equalsIgnoreCase("sell")) {
            throw new IOException("unknown side " + side);
        }
        final Stop terms = new Stop(side.equalsIgnoreCase("buy") ? Side.BUY : Side.SELL, quantity, triggerPrice);
        return new VenueOrder(clientOrderId, venueOrderId, status, origin, filledQuantity, terms);
    }

    private static boolean isZero(String decimal) {
        for (int i = 0; i < decimal.length(); i++) {
            if (decimal.charAt(i) != '0' && decimal.charAt(i) != '.') {
                return false;
            }
        }
        return true;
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
