package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.Market;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An instrument's name as users type it.
 *
 * @param name base and quote asset without a separator, as in BTCUSDT
 * @param market {@link Market#UNKNOWN} if the text names none
 */
public record Symbol(String name, Market market) {
    private static final Pattern FORM = Pattern.compile(
            "([\\p{L}\\p{N}]{1,40})(?:[-/_](?!\\d{6}\\b|SWAP\\b)([\\p{L}\\p{N}]{1,20}))?(_\\d{6})?(-SWAP|:\\w+)?(?:\\.(\\w+))?");

    /** Parses BTCUSDT, BTC/USDT and BTC-USDT; BTCUSDT.spot; and the perpetuals BTCUSDT.usdm, BTC/USDT:USDT and BTC-USDT-SWAP. */
    public static Symbol parse(String text) {
        final Matcher parts = FORM.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw invalid(text);
        }
        final String name = parts.group(1)
                + Objects.requireNonNullElse(parts.group(2), "")
                + Objects.requireNonNullElse(parts.group(3), "");
        final boolean isDerivative = parts.group(3) != null || parts.group(4) != null;
        return new Symbol(
                name,
                switch (Objects.requireNonNullElse(parts.group(5), "")) {
                    case "" -> isDerivative ? Market.LINEAR : Market.UNKNOWN;
                    case "SPOT" -> Market.SPOT;
                    case "USDM", "PERP", "LINEAR" -> Market.LINEAR;
                    default -> throw invalid(text);
                });
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("'" + text
                + "' is not a symbol: use BTCUSDT or BTC/USDT, with .spot or .usdm (the perpetual) to name the market");
    }

    /** Applies a market unless the text named its own. */
    public Symbol orIn(@Nullable Market fallback) {
        return market == Market.UNKNOWN && fallback != null ? new Symbol(name, fallback) : this;
    }

    @Override
    public String toString() {
        return switch (market) {
            case SPOT -> name + ".spot";
            case LINEAR -> name + ".usdm";
            case UNKNOWN, INVERSE -> name;
        };
    }
}
