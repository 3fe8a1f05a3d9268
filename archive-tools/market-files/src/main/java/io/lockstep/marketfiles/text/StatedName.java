package io.lockstep.marketfiles.text;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.marketfiles.events.Market;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What the spelling of a symbol states: {@code ADA-USDT-SWAP} is OKX's linear perpetual ADAUSDT.
 *
 * @param exchange may be empty
 * @param quoteAsset empty unless a separator shows it
 */
record StatedName(String exchange, String symbol, Market market, String quoteAsset) {
    /** As the websites of exchanges and TradingView mark a perpetual. */
    private static final Pattern PERPETUAL = Pattern.compile("(?: PERPETUAL| PERP|\\.P)$");

    static StatedName of(String text) {
        final String capitals = text.strip().toUpperCase(Locale.ROOT);
        final String plain = PERPETUAL.matcher(capitals).replaceFirst("");
        final InstrumentName name = InstrumentName.tryParse(plain.replace(' ', '/'));
        if (name == null) {
            return new StatedName("", capitals, Market.UNKNOWN, "");
        }
        final boolean isSwap = name.spelling().endsWith("-SWAP");
        final boolean isInverse = name.settlementAsset().equals(name.baseAsset())
                || (isSwap && name.quoteAsset().equals("USD"));
        // A contract in dollars is linear at some exchanges, and inverse at others.
        final boolean isLinear = (name.isDerivative() || !plain.equals(capitals))
                && (!name.quoteAsset().equals("USD") || name.settlementAsset().equals("USD"));
        // BTC-PERP is BTCPERP, whereas the underscore of BTCUSD_PERP stays.
        final boolean isOneWord = !isSwap && name.spelling().matches("\\w+-\\w+");
        final Market other = name.market() == VenueMarket.Kind.SPOT ? Market.SPOT : Market.UNKNOWN;
        return new StatedName(
                isSwap && name.exchange().isEmpty() ? "okx" : DataExchanges.ofId(name.exchange()),
                isOneWord ? name.spelling().replace("-", "") : name.symbol(),
                isInverse ? Market.INVERSE : isLinear ? Market.LINEAR : other,
                name.statesAssets() && !name.quoteAsset().matches("PERPETUAL|\\d+|.") ? name.quoteAsset() : "");
    }
}
