package io.lockstep.cell.deploy.trading;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A pair, independent of an exchange's spelling.
 *
 * @param exchange empty if its name states none
 */
public record Pair(String exchange, String base, String quote, boolean isPerpetual) {
    /** Accepts every {@link InstrumentName} of spot or a linear perpetual. A name without a market means spot. */
    public static Pair parse(String text, String quote) {
        final InstrumentName name = InstrumentName.tryParse(text);
        if (name == null || !isQuotedIn(name, quote)) {
            throw new IllegalArgumentException("every pair must be quoted in " + quote + ", as in BTC/" + quote
                    + " or the perpetual BTC/" + quote + ":" + quote + ", but one is \"" + text + '"');
        } else if (!name.exchange().isEmpty() && VenueRegistry.find(name.exchange()) == null) {
            throw new IllegalArgumentException(
                    "the exchange of \"" + text + "\" must be one of " + VenueRegistry.names());
        }
        return new Pair(
                name.exchange(),
                name.symbol().substring(0, name.symbol().length() - quote.length()),
                quote,
                name.isDerivative());
    }

    private static boolean isQuotedIn(InstrumentName name, String quote) {
        return name.symbol().matches("[^_]+" + Pattern.quote(quote))
                && (!name.statesAssets() || name.quoteAsset().equals(quote))
                && List.of("", quote).contains(name.settlementAsset());
    }

    /** The quote asset that a pair's name shows. */
    public static String quoteOf(String text) {
        final InstrumentName name = InstrumentName.tryParse(text);
        if (name == null || name.quoteAsset().isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot tell the quote asset of \"" + text + "\": write it as BASE/QUOTE");
        }
        return name.quoteAsset();
    }

    /** This pair at its own exchange, or else at each of these. */
    List<Pair> atEach(List<String> exchanges) {
        return exchange.isEmpty()
                ? exchanges.stream()
                        .map(each -> new Pair(each, base, quote, isPerpetual))
                        .toList()
                : List.of(this);
    }

    Pair asPerpetual(boolean value) {
        return new Pair(exchange, base, quote, value);
    }

    public Venue venue() {
        final Exchange known = VenueRegistry.named(exchange);
        return isPerpetual ? known.perpetual() : known.spot();
    }

    public CellConfig.Instrument instrument(int id) {
        return new CellConfig.Instrument(
                id, venue(), VenueRegistry.market(venue()).symbol(base, quote));
    }

    /** Without the exchange. */
    String shortName() {
        return base + "/" + quote + (isPerpetual ? ":" + quote : "");
    }

    @Override
    public String toString() {
        return (exchange.isEmpty() ? "" : exchange + ":") + shortName();
    }
}
