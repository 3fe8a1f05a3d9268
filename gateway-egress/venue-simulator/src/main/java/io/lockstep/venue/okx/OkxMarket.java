package io.lockstep.venue.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.venue.exchange.common.Decimals;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** OKX's own market, where the exchange plays that: its names, and quantities that are amounts instead of contracts. */
final class OkxMarket {
    private static final Pattern NAME = Pattern.compile(
            "(?:(SPOT|SWAP|USDM):)?([A-Z0-9]+?)-?(USDT|USDC|USD|EUR|BTC|ETH|(?<=-)(?!SWAP)[A-Z0-9_]+)(-SWAP)?");

    /** Ends the family of a linear contract in dollars, as in EWJ-USD_UM-SWAP. */
    static final String USD_MARGINED = "_UM";

    private OkxMarket() {}

    /**
     * Instruments as people name them: {@code BTC-USDT} or {@code BTCUSDT} for spot and perpetual, {@code spot:BTC-USDT} or {@code
     * swap:BTC-USDT} for one of them. A quote asset that is not a usual one needs the hyphen.
     *
     * @throws IllegalArgumentException that says what is wrong
     */
    static List<InstrumentKey> keys(List<String> names) {
        final List<InstrumentKey> keys = new ArrayList<>();
        for (final String name : names) {
            final Matcher parts = NAME.matcher(name.strip().toUpperCase(Locale.ROOT));
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "symbols: " + name + " must have the form BTC-USDT, spot:BTC-USDT or swap:BTC-USDT");
            }
            final String market = parts.group(1) == null ? "" : parts.group(1);
            final String pair = parts.group(2) + "-" + parts.group(3);
            if (parts.group(4) == null && (market.isEmpty() || market.equals("SPOT"))) {
                keys.add(new InstrumentKey(keys.size(), Venue.OKX_SPOT, pair));
            }
            if (!market.equals("SPOT")) {
                keys.add(new InstrumentKey(keys.size(), Venue.OKX_SWAP, pair + "-SWAP"));
            }
        }
        return keys;
    }

    /** An instrument of any exchange as this one lists it: by Binance's name, and in amounts. */
    static FeedInstrument listed(FeedInstrument instrument) {
        if (instrument.venue() != Venue.OKX_SPOT && instrument.venue() != Venue.OKX_SWAP) {
            return instrument;
        }
        return new FeedInstrument(
                instrument.instrumentId(),
                instrument.venue(),
                instrument.kind(),
                instrument.baseAsset()
                        + instrument.quoteAsset()
                        + (instrument.symbol().contains(USD_MARGINED) ? USD_MARGINED : ""),
                instrument.baseAsset(),
                instrument.quoteAsset(),
                instrument.priceExponent(),
                instrument.quantityExponent() + contractExponent(instrument),
                instrument.priceStepTicks(),
                instrument.quantityStepLots(),
                instrument.minQuantityLots(),
                instrument.maxQuantityLots(),
                instrument.minNotionalUnits(),
                instrument.terms(),
                instrument.filters());
    }

    /** A contract is 10^this of the base asset. */
    static int contractExponent(FeedInstrument instrument) {
        final String units = Long.toString(instrument.terms().contractUnits());
        if (!units.matches("10*")) {
            throw new IllegalArgumentException(instrument.symbol() + " has contracts of "
                    + Decimals.shortest(instrument.terms().contractUnits(), Decimals.MONEY_EXPONENT, 0) + " "
                    + instrument.baseAsset() + ", but the paper venue simulates only powers of ten");
        }
        return Decimals.MONEY_EXPONENT + units.length() - 1;
    }
}
