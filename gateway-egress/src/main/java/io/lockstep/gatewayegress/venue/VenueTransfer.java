package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.venue.TextIds;

/**
 * Whatever changed what the account holds and is neither a trade nor funding: a deposit, a withdrawal, a transfer from or to
 * another account, a rebate, a reward, a conversion.
 *
 * @param amountUnits in 10^-8 of the asset; negative went out
 */
public record VenueTransfer(String asset, long transactionId, long amountUnits, long venueTimeNs)
        implements VenueBooking {
    /** Where stream and history have different ids, this bit is set in those of the stream. */
    public static final long STREAMED = 1L << 62;

    /** The id of a row in such a history. */
    public static long listedId(String key) {
        return TextIds.number(key) & ~STREAMED;
    }
}
