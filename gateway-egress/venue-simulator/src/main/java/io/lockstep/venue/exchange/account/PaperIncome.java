package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.listing.Listing;
import org.jspecify.annotations.Nullable;

/**
 * A booking on the wallet of a USD-M account.
 *
 * @param transactionId rises with every booking of the venue, and is never used twice
 * @param listing null for a transfer
 * @param units of the asset, in 10^-8; negative was paid
 * @param tradeId 0 where it is of none
 */
public record PaperIncome(
        long transactionId, @Nullable Listing listing, Kind kind, long units, String asset, long timeNs, long tradeId) {
    /** Empty for a transfer. */
    public String symbol() {
        return listing == null ? "" : listing.symbol();
    }

    /** In the venue's words. */
    public enum Kind {
        REALIZED_PNL,
        COMMISSION,
        FUNDING_FEE,
        TRANSFER
    }
}
