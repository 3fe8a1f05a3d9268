package io.lockstep.history.cache;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.marketfiles.events.Market;
import org.jspecify.annotations.Nullable;

/**
 * An instrument's name as users type it.
 *
 * @param name base and quote asset without a separator, as in BTCUSDT
 * @param market {@link Market#UNKNOWN} if the text names none
 * @param exchange empty if the text names none
 */
public record Symbol(String name, Market market, String exchange) {
    public Symbol(String name, Market market) {
        this(name, market, "");
    }

    /** Accepts every form of {@link InstrumentName}. */
    public static Symbol parse(String text) {
        final InstrumentName name = InstrumentName.parse(text);
        final Market market =
                name.market() == null ? Market.UNKNOWN : name.isDerivative() ? Market.LINEAR : Market.SPOT;
        // Bybit's USDC perpetual BTCPERP is also written BTC-PERP.
        return new Symbol(name.symbol().replace("_PERP", "PERP"), market, name.exchange());
    }

    /** Applies a market unless the text named its own. */
    public Symbol orIn(@Nullable Market fallback) {
        return market == Market.UNKNOWN && fallback != null ? new Symbol(name, fallback, exchange) : this;
    }

    @Override
    public String toString() {
        return (exchange.isEmpty() ? "" : exchange + ":")
                + switch (market) {
                    case SPOT -> name + ".spot";
                    case LINEAR -> name + ".usdm";
                    case UNKNOWN, INVERSE -> name;
                };
    }
}
