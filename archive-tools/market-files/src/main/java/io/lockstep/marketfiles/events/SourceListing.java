package io.lockstep.marketfiles.events;

/**
 * What data states about the listing of its instrument. An empty text or 0 means that it does not state the value.
 *
 * @param exchange in lower case, and not necessarily one that Lockstep trades at
 * @param contractUnits the base asset in one contract, in 10^-8; the quantities of events are already converted
 * @param fundingIntervalNs at the start of the data
 */
public record SourceListing(String exchange, String quoteAsset, long contractUnits, long fundingIntervalNs) {
    public static final SourceListing UNKNOWN = new SourceListing("", "", 0, 0);

    /** Takes each missing value from the other. */
    public SourceListing or(SourceListing other) {
        return new SourceListing(
                exchange.isEmpty() ? other.exchange : exchange,
                quoteAsset.isEmpty() ? other.quoteAsset : quoteAsset,
                contractUnits == 0 ? other.contractUnits : contractUnits,
                fundingIntervalNs == 0 ? other.fundingIntervalNs : fundingIntervalNs);
    }
}
