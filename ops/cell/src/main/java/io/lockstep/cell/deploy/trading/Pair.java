package io.lockstep.cell.deploy.trading;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.venue.VenueConfig;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pair, independent of an exchange's spelling. */
public record Pair(String base, String quote, boolean isPerpetual) {
    private static final Pattern USUAL_QUOTE =
            Pattern.compile(".+?(USDT|USDC|FDUSD|USD|EUR|BTC|ETH|BNB)([-:.].*)?|[^/]+/(\\w+).*");

    /** Accepts BTC/USDT, BTC-USDT and BTCUSDT, followed by .spot, or for the perpetual by :USDT, -SWAP or .usdm. */
    public static Pair parse(String text, String quote) {
        final String asset = Pattern.quote(quote);
        final Matcher parts = Pattern.compile(
                        "([\\p{L}\\p{N}]+)[-/_]?" + asset + "(?:\\.SPOT|(:" + asset + "|-SWAP|(?:-SWAP)?\\.USDM))?")
                .matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException("every pair must be quoted in " + quote + ", as in BTC/" + quote
                    + " or the perpetual BTC/" + quote + ":" + quote + ", but one is \"" + text + '"');
        }
        return new Pair(parts.group(1), quote, parts.group(2) != null);
    }

    /** The quote asset that a pair's name shows. */
    public static String quoteOf(String text) {
        final Matcher parts = USUAL_QUOTE.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "cannot tell the quote asset of \"" + text + "\": write it as BASE/QUOTE");
        }
        return Objects.requireNonNullElse(parts.group(1), parts.group(3));
    }

    /** The account that trades it. */
    public int account() {
        return isPerpetual ? 1 : 0;
    }

    public CellConfig.Instrument at(String exchange, int id) {
        final InstrumentKey key = VenueConfig.symbols(
                        exchange, List.of((isPerpetual ? "usdm:" : "spot:") + base + quote))
                .getFirst();
        return new CellConfig.Instrument(id, key.venue(), key.symbol());
    }

    @Override
    public String toString() {
        return base + "/" + quote + (isPerpetual ? ":" + quote : "");
    }
}
