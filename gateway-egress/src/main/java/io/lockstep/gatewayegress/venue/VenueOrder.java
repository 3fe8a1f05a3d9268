package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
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
 * @param traded null unless the order was queried and has traded
 */
public record VenueOrder(
        String clientOrderId,
        long venueOrderId,
        Status status,
        FillOrigin origin,
        String filledQuantity,
        @Nullable Stop stop,
        @Nullable Traded traded) {
    /** The total of an order's fills so far. The quantity is decimal, as the venue sent it. */
    public record Traded(Side side, String quantity, BigDecimal averagePrice, long createdNs, long updatedNs) {}

    /** The names of its fields at a venue. With {@code isValue}, the price is that of the whole quantity. */
    public record TradedFields(String quantity, String price, boolean isValue, String created, String updated) {}

    /** The numbers are decimal, as the venue sent them. */
    public record Stop(Side side, String quantity, String triggerPrice) {}

    public VenueOrder {
        filledQuantity =
                status == Status.FILLED || (status != Status.OPEN && !isZero(filledQuantity)) ? filledQuantity : "";
    }

    public VenueOrder(
            String clientOrderId, long venueOrderId, Status status, FillOrigin origin, String filledQuantity) {
        this(clientOrderId, venueOrderId, status, origin, filledQuantity, null, null);
    }

    /** That somebody placed. */
    public VenueOrder(String clientOrderId, long venueOrderId, Status status) {
        this(clientOrderId, venueOrderId, status, FillOrigin.ORDER, "");
    }

    /** Venues give an ordinary order an empty or zero trigger price; it is returned unchanged. */
    public VenueOrder withStop(String side, String quantity, String triggerPrice) throws IOException {
        if (isZero(triggerPrice)) {
            return this;
        }
        final Stop terms = new Stop(side(side), quantity, triggerPrice);
        return new VenueOrder(clientOrderId, venueOrderId, status, origin, filledQuantity, terms, traded);
    }

    /** Only an unreadable fill needs these fields, so the order is returned unchanged if they are unreadable too. */
    public VenueOrder withTraded(FlatJson json, String p, TradedFields fields) {
        final String quantity = json.optional(json.path(p, fields.quantity));
        if (isZero(quantity) || !json.has(json.path(p, fields.created))) {
            return this;
        }
        try {
            final BigDecimal price = VenueNumbers.decimal(json.text(p + fields.price));
            final Traded total = new Traded(
                    side(json.text(p + "side")),
                    quantity,
                    fields.isValue ? price.divide(VenueNumbers.decimal(quantity), MathContext.DECIMAL64) : price,
                    json.timeNs(p + fields.created),
                    json.timeNs(p + fields.updated));
            return new VenueOrder(clientOrderId, venueOrderId, status, origin, filledQuantity, stop, total);
        } catch (IOException | ArithmeticException _) {
            return this;
        }
    }

    private static Side side(String side) throws IOException {
        if (!side.equalsIgnoreCase("buy") && !side.equalsIgnoreCase("sell")) {
            throw new IOException("unknown side " + side);
        }
        return side.equalsIgnoreCase("buy") ? Side.BUY : Side.SELL;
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
