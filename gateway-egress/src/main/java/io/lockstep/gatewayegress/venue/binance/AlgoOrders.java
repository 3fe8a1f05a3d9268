package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Parses USD-M's conditional orders, which Binance calls algo orders. */
final class AlgoOrders {
    private AlgoOrders() {}

    static ConditionalOrder read(FlatJson json, String p) throws IOException {
        final VenueOrder.Status status = status(json.text(p + "algoStatus"));
        final String actual = Objects.requireNonNullElse(json.find(p + "actualOrderId"), "");
        final boolean hasOrder = status != VenueOrder.Status.REJECTED && !actual.isEmpty() && !actual.equals("0");
        return new ConditionalOrder(
                order(json, p, status), hasOrder ? List.of(json.number(p + "actualOrderId")) : List.of());
    }

    static VenueOrder order(FlatJson json, String p, VenueOrder.Status status) throws IOException {
        return new VenueOrder(json.text(p + "clientAlgoId"), json.number(p + "algoId"), status)
                .withStop(
                        json.optional(p + "side"),
                        VenueNumbers.optional(json, p + "quantity"),
                        VenueNumbers.optional(json, p + "triggerPrice"));
    }

    /** FINISHED means filled or cancelled: only the triggered order shows which. */
    private static VenueOrder.Status status(String status) throws IOException {
        return switch (status) {
            case "NEW", "TRIGGERING", "TRIGGERED" -> VenueOrder.Status.OPEN;
            case "CANCELED" -> VenueOrder.Status.CANCELLED;
            case "REJECTED" -> VenueOrder.Status.REJECTED;
            case "EXPIRED", "FINISHED" -> VenueOrder.Status.EXPIRED;
            default -> throw new IOException("unknown status of a conditional order: " + status);
        };
    }
}
