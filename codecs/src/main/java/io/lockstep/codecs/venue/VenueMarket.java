package io.lockstep.codecs.venue;

import io.lockstep.codecs.log.Venue;

/**
 * One market of an exchange: a constant of the enum {@code Venue}, with the properties that venue-independent code needs.
 *
 * @param suffix follows the symbol in instrument and shard names, as in {@code BTCUSDT.spot}
 * @param countsContracts whether quantities are contracts instead of amounts of the base asset
 * @param hasQuoteChoice whether an order may be paid in another asset than the listed quote asset
 * @param symbolFormat makes a symbol of a base and a quote asset
 */
public record VenueMarket(
        Venue venue, Kind kind, String suffix, boolean countsContracts, boolean hasQuoteChoice, String symbolFormat) {
    /** The product type of a market. */
    public enum Kind {
        SPOT,
        /** Perpetuals, possibly with dated contracts in the same market. */
        PERPETUAL,
        /** Dated contracts only. */
        FUTURES
    }

    public VenueMarket(Venue venue, Kind kind, String suffix) {
        this(venue, kind, suffix, false, false, "%s%s");
    }

    public VenueMarket inContracts() {
        return new VenueMarket(venue, kind, suffix, true, hasQuoteChoice, symbolFormat);
    }

    public VenueMarket withQuoteChoice() {
        return new VenueMarket(venue, kind, suffix, countsContracts, true, symbolFormat);
    }

    public VenueMarket withSymbols(String format) {
        return new VenueMarket(venue, kind, suffix, countsContracts, hasQuoteChoice, format);
    }

    /** The exchange's symbol of a spot pair or a perpetual. */
    public String symbol(String baseAsset, String quoteAsset) {
        return symbolFormat.formatted(baseAsset, quoteAsset);
    }
}
