package io.lockstep.gatewayegress.venue;

/** A trade's change to one wallet. It is booked as a transfer if no shard trades its symbol. */
public record TradePayment(String symbol, String asset, long transactionId, long amountUnits, long venueTimeNs)
        implements VenueBooking {
    public VenueTransfer asTransfer() {
        return new VenueTransfer(asset, transactionId, amountUnits, venueTimeNs);
    }
}
