package io.lockstep.backtest.data;

import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Infers the tick and lot size of an instrument without known trading rules from its data. There is no minimum notional. */
final class TableRules {

    private static final String USUAL_ASSET = "USDT";
    private static final long MAX_LOTS = 1_000_000_000_000L;

    /** Significant digits of a price: a few round prices at the start must not make the tick coarse. */
    private static final int MIN_DIGITS = 5;

    /** Further digits are the noise of a float, as in 94419.7578125. */
    private static final int MAX_DIGITS = 8;

    /** A lot is worth less than 1000 of the quote asset, and at least 10^-6, which is 100 units of money. */
    private static final int MAX_LOT_VALUE_DIGITS = 3;

    private static final int MIN_LOT_VALUE_DIGITS = -5;
    private static final int MAX_LOT_EXPONENT = 8;

    private TableRules() {}

    static FeedInstrument of(int number, SourceInstrument instrument, Sample sample, Venue venue, List<String> symbols)
            throws IOException {
        final String symbol = instrument.symbol();
        final String quoteAsset = !instrument.quoteAsset().isEmpty() && symbol.endsWith(instrument.quoteAsset())
                ? instrument.quoteAsset()
                : quoteAsset(symbol, symbols);
        final boolean isSpot = VenueRegistry.isSpot(venue);
        final String settleAsset = quoteAsset.isEmpty() ? USUAL_ASSET : quoteAsset;
        final String baseAsset = symbol.substring(0, symbol.length() - quoteAsset.length());
        if (baseAsset.getBytes(StandardCharsets.UTF_8).length > InstrumentDefinedEncoder.baseAssetLength()) {
            throw new IOException("the asset " + baseAsset + " of " + symbol + " is longer than "
                    + InstrumentDefinedEncoder.baseAssetLength()
                    + " bytes: give the data a shorter symbol, or select other instruments with --symbol");
        }
        return new FeedInstrument(
                number,
                venue,
                isSpot ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                quoteAsset.isEmpty() ? symbol : VenueRegistry.market(venue).symbol(baseAsset, quoteAsset),
                baseAsset,
                settleAsset,
                priceExponent(instrument, sample),
                quantityExponent(instrument, sample),
                1,
                1,
                1,
                MAX_LOTS,
                0,
                isSpot ? FeedTerms.spot(settleAsset) : FeedTerms.perpetual(settleAsset));
    }

    static FeedInstrument withFunding(FeedInstrument rules, SourceInstrument source) {
        return rules.kind() == InstrumentKind.SPOT || source.fundingIntervalNs() == 0
                ? rules
                : rules.withTerms(rules.terms().withFundingInterval(source.fundingIntervalNs()));
    }

    /** Inferred rules with the same lots, as parts of a contract; null unless its size is a power of ten. */
    static @Nullable FeedInstrument inContracts(FeedInstrument rules, long contractUnits) {
        final int exponent = rules.quantityExponent() + zeros(FeedTerms.AMOUNTS) - zeros(contractUnits);
        if (contractUnits != Math.powExact(10L, zeros(contractUnits)) || Math.abs(exponent) > MAX_LOT_EXPONENT) {
            return null;
        }
        final FeedTerms terms = rules.terms();
        return new FeedInstrument(
                rules.instrumentId(),
                rules.venue(),
                rules.kind(),
                rules.symbol(),
                rules.baseAsset(),
                rules.quoteAsset(),
                rules.priceExponent(),
                exponent,
                1,
                1,
                1,
                MAX_LOTS,
                0,
                new FeedTerms(
                        terms.status(),
                        terms.settleAsset(),
                        0,
                        contractUnits,
                        0,
                        0,
                        0,
                        0,
                        terms.fundingIntervalNs(),
                        0));
    }

    /** BNBUSD can be BN in BUSD or BNB in USD. An asset that all symbols of the backtest end with is preferred. */
    private static String quoteAsset(String symbol, List<String> symbols) {
        return InstrumentName.QUOTE_ASSETS.stream()
                .filter(asset -> symbol.length() > asset.length() && symbol.endsWith(asset))
                .max(Comparator.comparing(asset -> symbols.stream().allMatch(other -> other.endsWith(asset))))
                .orElse("");
    }

    /** The step of the sampled prices, within the limits on significant digits. */
    private static int priceExponent(SourceInstrument instrument, Sample sample) {
        final int digits = digits(sample.price());
        return instrument.priceExponent()
                + Math.clamp(zeros(sample.priceStep()), digits - MAX_DIGITS, digits - MIN_DIGITS);
    }

    /** The step of the sampled quantities, unless a lot of that size would be worth too much to trade or too little to count. */
    private static int quantityExponent(SourceInstrument instrument, Sample sample) {
        final int priceDigits = digits(sample.price()) + instrument.priceExponent();
        final int ofData = Math.min(0, instrument.quantityExponent() + zeros(sample.quantityStep()));
        final boolean isUsable = sample.quantityStep() > 0 && priceDigits + ofData <= MAX_LOT_VALUE_DIGITS;
        final int exponent = isUsable ? ofData : -Math.max(0, priceDigits); // otherwise a lot is worth less than 1
        return Math.clamp(Math.max(exponent, MIN_LOT_VALUE_DIGITS - priceDigits), -MAX_LOT_EXPONENT, MAX_LOT_EXPONENT);
    }

    private static int digits(long number) {
        return String.valueOf(number).length();
    }

    /** How many zeros a number ends with. */
    private static int zeros(long number) {
        int zeros = 0;
        for (long left = number; left > 0 && left % 10 == 0; left /= 10) {
            zeros++;
        }
        return zeros;
    }
}
