package io.lockstep.gatewayegress.venue;

/**
 * Funding that the venue booked for a position of the account.
 *
 * @param transactionId the venue's number of the booking
 * @param amountUnits in 10^-8 of the settlement asset; negative was paid
 */
public record VenueFunding(String symbol, long transactionId, long amountUnits, long venueTimeNs, String asset)
        implements VenueBooking {
    /** For a symbol that a shard trades, which determines the asset. */
    public VenueFunding(String symbol, long transactionId, long amountUnits, long venueTimeNs) {
        this(symbol, transactionId, amountUnits, venueTimeNs, "");
    }

    /** It keeps its id, so that it is not booked again once a shard trades the symbol. */
    public VenueTransfer asTransfer() {
        return new VenueTransfer(asset, transactionId, amountUnits, venueTimeNs);
    }
}
