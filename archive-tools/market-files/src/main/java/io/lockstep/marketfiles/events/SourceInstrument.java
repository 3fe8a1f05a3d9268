package io.lockstep.marketfiles.events;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.InstrumentSpec;
import io.lockstep.codecs.venue.VenueMarket;
import java.math.BigDecimal;

/**
 * An instrument that a source has something of.
 *
 * @param symbol as the file writes it, in capitals: BTCUSDT say
 * @param priceExponent a price of 1 means 10^this; {@link #USUAL_EXPONENT} for nearly all
 * @param quantityExponent a quantity of 1 means 10^this; more than {@link #USUAL_EXPONENT} where billions are traded
 */
public record SourceInstrument(
        String symbol, Market market, int priceExponent, int quantityExponent, SourceListing listing) {
    /** In 10^-8 a long holds amounts up to 92 billion. */
    public static final int USUAL_EXPONENT = -8;

    /** The same in terms that suit both: for two files that have something of it. */
    public SourceInstrument with(SourceInstrument other) {
        return new SourceInstrument(
                symbol,
                market == Market.UNKNOWN ? other.market : market,
                Math.min(priceExponent, other.priceExponent),
                Math.max(quantityExponent, other.quantityExponent),
                listing.or(other.listing));
    }

    /** With the usual exponents. */
    public SourceInstrument(String symbol, Market market) {
        this(symbol, market, USUAL_EXPONENT, USUAL_EXPONENT);
    }

    public SourceInstrument(String symbol, Market market, int priceExponent, int quantityExponent) {
        this(symbol, market, priceExponent, quantityExponent, SourceListing.UNKNOWN);
    }

    /** Adds the values that this instrument lacks. */
    public SourceInstrument listed(SourceListing more) {
        return new SourceInstrument(symbol, market, priceExponent, quantityExponent, listing.or(more));
    }

    public String exchange() {
        return listing.exchange();
    }

    public String quoteAsset() {
        return listing.quoteAsset();
    }

    public long contractUnits() {
        return listing.contractUnits();
    }

    public long fundingIntervalNs() {
        return listing.fundingIntervalNs();
    }

    /** Whether two files can describe one instrument. A market or exchange that one does not state is the other's. */
    public boolean isSame(SourceInstrument other) {
        return symbol.equals(other.symbol)
                && (market == other.market || market == Market.UNKNOWN || other.market == Market.UNKNOWN)
                && (exchange().equals(other.exchange())
                        || exchange().isEmpty()
                        || other.exchange().isEmpty());
    }

    /** An unknown market counts as a perpetual, as it does in a backtest. */
    public InstrumentName name() {
        return InstrumentName.of(exchange(), kind(), symbol);
    }

    private VenueMarket.Kind kind() {
        return market == Market.SPOT ? VenueMarket.Kind.SPOT : VenueMarket.Kind.PERPETUAL;
    }

    /** Assets that the data does not state follow from the symbol; the quote asset is empty if that shows none. */
    public InstrumentSpec spec() {
        final int quoteAt = quoteAsset().isEmpty() ? -1 : symbol.lastIndexOf(quoteAsset());
        final String base = quoteAt > 0 ? symbol.substring(0, quoteAt) : name().baseAsset();
        final String quote = quoteAt > 0 ? quoteAsset() : name().quoteAsset();
        return new InstrumentSpec(
                exchange(),
                kind(),
                symbol,
                base,
                quote,
                market == Market.INVERSE ? base : quote,
                contractUnits() == 0 ? BigDecimal.ONE : BigDecimal.valueOf(contractUnits(), -USUAL_EXPONENT),
                fundingIntervalNs());
    }
}
