package io.lockstep.venue.okx;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.util.Map;

/**
 * An instrument of the exchange, as OKX writes it. A perpetual is counted in contracts of a power of ten of the base asset: as at
 * OKX where that is known, else ten times what the exchange counts in.
 *
 * @param contractExponent a quantity of 1 is 10^this of the base asset
 */
record Instrument(Listing listing, String instId, int contractExponent) {
    private static final int CODE = 10_000;

    /** As at OKX, so that what a cell is set to is right there too. */
    private static final Map<String, Integer> CONTRACTS = Map.of("BTC", -2, "ETH", -1);

    static Instrument of(Listing listing) {
        final String pair = family(listing);
        return listing.market() == Market.SPOT
                ? new Instrument(listing, pair, 0)
                : new Instrument(listing, pair + "-SWAP", contractExponent(listing));
    }

    private static int contractExponent(Listing listing) {
        return listing.rules().venue() == Venue.OKX_SWAP
                ? OkxMarket.contractExponent(listing.rules())
                : CONTRACTS.getOrDefault(
                        listing.rules().baseAsset(), listing.source().quantityExponent() + 1);
    }

    boolean isSpot() {
        return listing.market() == Market.SPOT;
    }

    String instType() {
        return isSpot() ? "SPOT" : "SWAP";
    }

    /** OKX's number of it. */
    int code() {
        return CODE + listing.instrumentId();
    }

    String family() {
        return family(listing);
    }

    private static String family(Listing listing) {
        return underlying(listing) + (listing.symbol().endsWith(OkxMarket.USD_MARGINED) ? OkxMarket.USD_MARGINED : "");
    }

    String underlying() {
        return underlying(listing);
    }

    private static String underlying(Listing listing) {
        return listing.rules().baseAsset() + "-" + listing.rules().quoteAsset();
    }

    /** Empty unless a delisting is announced. */
    String expiryMs() {
        final long expiryNs = listing.rules().terms().expiryNs();
        return expiryNs == 0 ? "" : Long.toString(VenueTime.toMs(expiryNs));
    }

    boolean isLive() {
        return listing.rules().terms().status() == InstrumentStatus.TRADING;
    }

    /** What a position or a trade is counted in, as money. */
    String settleAsset() {
        return isSpot() ? listing.rules().quoteAsset() : listing.rules().terms().settleAsset();
    }

    String price(long ticks) {
        return Decimals.shortest(ticks, listing.rules().priceExponent(), 0);
    }

    /** A quantity as OKX counts it. */
    String size(long lots) {
        return Decimals.shortest(lots, listing.rules().quantityExponent() - contractExponent, 0);
    }

    /** A quantity in the base asset. A volume can exceed the range of money. */
    String coins(long lots) {
        return Decimals.shortest(lots, listing.rules().quantityExponent(), 0);
    }

    /** What a contract stands for. */
    String contractValue() {
        return Decimals.shortest(1, contractExponent, 0);
    }

    /** A quantity of OKX's as the exchange counts it, in the base asset. */
    String quantity(BigDecimal size) {
        return size.scaleByPowerOfTen(contractExponent).stripTrailingZeros().toPlainString();
    }

    /** Whether a quantity is a multiple of the smallest step. */
    boolean isWhole(BigDecimal size) {
        return size.remainder(new BigDecimal(size(listing.rules().quantityStepLots())))
                        .signum()
                == 0;
    }
}
