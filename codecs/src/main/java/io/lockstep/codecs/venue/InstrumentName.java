package io.lockstep.codecs.venue;

import io.lockstep.codecs.venue.VenueMarket.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The name of an instrument: {@code [EXCHANGE:]SYMBOL[.SUFFIX]}, as in {@code okx:BTC/USDT:USDT}, {@code bybit:BTCUSDT} and
 * {@code BTC-USDT-SWAP.okx}. A typed name ({@link #parse}) selects among the names of known instruments ({@link #of}).
 *
 * @param exchange in lower case, and not necessarily registered; empty if the name states none
 * @param market null if the name states none
 * @param spelling the symbol as it was written, in capitals
 * @param suffix in lower case, without the dot; may be empty
 */
public record InstrumentName(String exchange, @Nullable Kind market, String spelling, String suffix) {
    /** The assets by which a symbol without a separator is split. An asset precedes those that are a suffix of it. */
    public static final List<String> QUOTE_ASSETS =
            List.of("FDUSD", "USDT", "USDC", "BUSD", "TUSD", "USD", "EUR", "GBP", "JPY", "TRY", "BTC", "ETH", "BNB");

    private static final String EXPIRY = "\\d{6}|\\d{1,2}[A-Z]{3}\\d{2}";
    private static final Pattern SYMBOL = Pattern.compile("(?<first>[\\p{L}\\p{N}]{1,40})"
            + "(?:[-/_](?!(?:SWAP|PERP|" + EXPIRY + ")$)(?<quote>[\\p{L}\\p{N}]{1,20}(?:_UM)?))?"
            + "(?::(?<settlement>[\\p{L}\\p{N}]{1,20}))?"
            + "(?:(?<swap>-SWAP)|[-_](?<term>PERP|" + EXPIRY + "))?");
    private static final Pattern PREFIX = Pattern.compile("([A-Z][A-Z0-9-]*):(.+)");

    /** These select a market at any exchange. Among several exchanges, the one that uses the suffix itself is selected. */
    private static final Map<String, Kind> MARKET_SUFFIXES =
            Map.of("spot", Kind.SPOT, "usdm", Kind.PERPETUAL, "linear", Kind.PERPETUAL, "perp", Kind.PERPETUAL);

    private static final int MAX_CHOICES = 20;

    /** The name of a cell's instrument. */
    public static InstrumentName of(Enum<?> venue, String symbol) {
        final VenueMarket market = VenueRegistry.findMarket(venue);
        return market == null
                ? of("", null, symbol)
                : of(VenueRegistry.exchange(venue).name(), market.kind(), symbol);
    }

    /** The name of a known instrument. Any symbol is accepted. */
    public static InstrumentName of(String exchange, @Nullable Kind market, String symbol) {
        final Exchange registered = VenueRegistry.find(exchange);
        final String suffix = Objects.requireNonNullElse(registered, VenueRegistry.DEFAULT).markets().stream()
                .filter(each -> each.kind() == market && (registered != null || exchange.isEmpty()))
                .map(VenueMarket::suffix)
                .findFirst()
                .orElse("");
        return new InstrumentName(exchange, market, symbol.toUpperCase(Locale.ROOT), suffix);
    }

    /** @throws IllegalArgumentException that shows the accepted forms */
    public static InstrumentName parse(String text) {
        final InstrumentName name = tryParse(text);
        if (name == null) {
            throw new IllegalArgumentException("'" + text + "' is not a symbol: use BTCUSDT or BTC/USDT, with .spot or"
                    + " .usdm (the perpetual) to name the market, and a prefix such as "
                    + VenueRegistry.DEFAULT.name() + ": to name the exchange");
        }
        return name;
    }

    /** As {@link #parse}, but takes any other text literally: data files have symbols such as ^GSPC and BRK.B. */
    public static InstrumentName parseOrLiteral(String text) {
        final InstrumentName parsed = tryParse(text);
        if (parsed != null) {
            return parsed;
        }
        final int dot = text.lastIndexOf('.');
        final Kind market =
                dot < 0 ? null : MARKET_SUFFIXES.get(text.substring(dot + 1).toLowerCase(Locale.ROOT));
        return of("", market, market == null ? text : text.substring(0, dot));
    }

    /** @return null if the text is no name, or names two exchanges or two markets */
    public static @Nullable InstrumentName tryParse(String text) {
        final String capitals = text.strip().toUpperCase(Locale.ROOT);
        final int dot = capitals.lastIndexOf('.');
        final String suffix = dot < 0 ? "" : capitals.substring(dot + 1).toLowerCase(Locale.ROOT);
        final String body = dot < 0 ? capitals : capitals.substring(0, dot);
        final Matcher prefix = PREFIX.matcher(body);
        // In BTCUSDT:USDT and BTCUSD:BTC, the colon precedes the settlement asset.
        final boolean hasPrefix = prefix.matches()
                && (VenueRegistry.find(prefix.group(1).toLowerCase(Locale.ROOT)) != null
                        || !prefix.group(1).contains(prefix.group(2)));
        final String exchange = hasPrefix ? prefix.group(1).toLowerCase(Locale.ROOT) : "";
        final String spelling = hasPrefix ? prefix.group(2) : body;
        final Matcher parts = SYMBOL.matcher(spelling);
        if (!parts.matches()) {
            return null;
        }
        final Kind stated = marketOf(parts);
        if (VenueRegistry.find(suffix) != null) {
            return exchange.isEmpty() || exchange.equals(suffix)
                    ? new InstrumentName(suffix, stated == null ? Kind.SPOT : stated, spelling, suffix)
                    : null;
        }
        final Kind ofSuffix = MARKET_SUFFIXES.get(suffix);
        if ((dot >= 0 && ofSuffix == null) || (ofSuffix == Kind.SPOT && stated != null)) {
            return null;
        }
        return new InstrumentName(exchange, stated == null ? ofSuffix : stated, spelling, suffix);
    }

    private static @Nullable Kind marketOf(Matcher parts) {
        final String term = parts.group("term");
        if (term != null) {
            return term.equals("PERP") ? Kind.PERPETUAL : Kind.FUTURES;
        }
        return parts.group("settlement") != null || parts.group("swap") != null ? Kind.PERPETUAL : null;
    }

    /** The symbol independent of an exchange's spelling: BTCUSDT, or BTCUSDT_240628 for a dated contract. */
    public String symbol() {
        final String term = part("term");
        return pair() + (term.isEmpty() ? "" : "_" + term);
    }

    /** The written quote asset, or else the usual one that the symbol ends with; empty if there is neither. */
    public String quoteAsset() {
        final String written = part("quote");
        final String pair = pair();
        return !written.isEmpty()
                ? written
                : QUOTE_ASSETS.stream()
                        .filter(asset -> pair.length() > asset.length() && pair.endsWith(asset))
                        .findFirst()
                        .orElse("");
    }

    /** Whether a separator shows the two assets, so that they need not be inferred. */
    public boolean statesAssets() {
        return !part("quote").isEmpty();
    }

    /** As listed, such as 1000SHIB; see {@link Coin}. */
    public String baseAsset() {
        final String pair = pair();
        return pair.substring(0, pair.length() - quoteAsset().length());
    }

    /** Empty unless it is written, as in BTC/USDT:USDT. */
    public String settlementAsset() {
        return part("settlement");
    }

    public boolean isDerivative() {
        return market != null && market != Kind.SPOT;
    }

    private String pair() {
        final String first = part("first");
        return first.isEmpty() ? spelling : first + part("quote");
    }

    private String part(String group) {
        final Matcher parts = SYMBOL.matcher(spelling);
        return parts.matches() ? Objects.requireNonNullElse(parts.group(group), "") : "";
    }

    /**
     * Whether this typed name can mean the instrument. An exchange or market that either leaves open matches any. SHIBUSDT does
     * not match 1000SHIBUSDT, because a typed price or quantity would be wrong by that factor.
     */
    public boolean matches(InstrumentName known) {
        return (exchange.isEmpty() || known.exchange.isEmpty() || exchange.equals(known.exchange))
                && (market == null || known.market == null || isDerivative() == known.isDerivative())
                && symbol().replace("_", "").equals(known.symbol().replace("_", ""));
    }

    /**
     * The candidates that this name can mean. An instrument's own name selects it alone: {@code BTCUSDT.usdm} is Binance's
     * perpetual if that is a candidate, and otherwise any exchange's.
     */
    public <T> List<T> select(List<T> candidates, Function<T, InstrumentName> nameOf) {
        final List<T> matching =
                candidates.stream().filter(each -> matches(nameOf.apply(each))).toList();
        final List<T> stated = matching.stream()
                .filter(each -> !exchange.isEmpty() && exchange.equals(nameOf.apply(each).exchange))
                .toList();
        final List<T> possible = stated.isEmpty() ? matching : stated;
        final List<T> exact = possible.stream()
                .filter(each -> suffix.isEmpty()
                        ? spelling.equals(nameOf.apply(each).spelling)
                        : suffix.equals(nameOf.apply(each).suffix))
                .toList();
        return exact.isEmpty() ? possible : exact;
    }

    /** @throws IllegalArgumentException that lists the choices, unless the name means exactly one candidate */
    public <T> T resolve(List<T> candidates, Function<T, InstrumentName> nameOf) {
        final List<T> selected = select(candidates, nameOf);
        if (selected.size() == 1) {
            return selected.getFirst();
        }
        final List<T> choices = selected.isEmpty() ? candidates : selected;
        final String list = choices.stream()
                .limit(MAX_CHOICES)
                .map(each -> nameOf.apply(each).qualified())
                .collect(Collectors.joining(", ", "use one of ", choices.size() > MAX_CHOICES ? ", ..." : ""));
        throw new IllegalArgumentException((selected.isEmpty() ? "unknown symbol " + this : this + " is ambiguous")
                + ": " + (choices.isEmpty() ? "there are no instruments" : list));
    }

    /** A name with everything that is known, in the same form for every exchange: {@code okx:BTCUSDT.perp}. */
    public String qualified() {
        return (exchange.isEmpty() ? "" : exchange + ":")
                + symbol()
                + (market == Kind.SPOT ? ".spot" : market == Kind.PERPETUAL ? ".perp" : "");
    }

    @Override
    public String toString() {
        return (exchange.isEmpty() ? "" : exchange + ":") + spelling + (suffix.isEmpty() ? "" : "." + suffix);
    }
}
