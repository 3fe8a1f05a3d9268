package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.request.Parameters;

/**
 * A conditional order: it waits for a price, and then places an order.
 *
 * @param parameters of the request, in the venue's words
 * @param stop what it waits for
 * @param isByMark whether the mark is looked at, and not the last trade
 * @param orderId of the order that it placed; 0 is none
 */
public record AlgoOrder(
        long algoId,
        String clientAlgoId,
        String account,
        Listing listing,
        Parameters parameters,
        Stop stop,
        boolean isByMark,
        Status status,
        long createdMs,
        long updatedMs,
        long orderId) {
    /** In the venue's words. */
    public enum Status {
        NEW,
        TRIGGERED,
        REJECTED,
        /** Its price came, and there was no position to close, or the mark was too far from the last price. */
        EXPIRED,
        CANCELED
    }

    /** Is told of every change. */
    @FunctionalInterface
    public interface Listener {
        void onAlgo(AlgoOrder order);
    }

    public AlgoOrder become(Status newStatus, long nowMs, long newOrderId) {
        return new AlgoOrder(
                algoId,
                clientAlgoId,
                account,
                listing,
                parameters,
                stop,
                isByMark,
                newStatus,
                createdMs,
                nowMs,
                newOrderId);
    }

    public String type() {
        return text("type", "");
    }

    /** What the request said, or what holds where it said nothing. */
    public String text(String name, String otherwise) {
        final String value = parameters.find(name);
        return value == null ? otherwise : value;
    }
}
