package io.lockstep.compatibility.instruments;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.ZERO;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One entry of an exchange's list, read in decimals and without the feed's code. Quantities count contracts. */
record ListedEntry(Venue venue, JsonNode json) {
    /** Roughly what 100,000 USDT buy of the quote assets that are far from a dollar. */
    private static final Map<String, Long> LARGE_ORDERS = Map.of(
            "BTC", 1L,
            "ETH", 30L,
            "BNB", 200L,
            "SOL", 1_000L,
            "NGN", 50_000_000L,
            "BKRW", 120_000_000L,
            "BIDR", 1_500_000_000L,
            "IDRT", 1_500_000_000L,
            "BVND", 2_300_000_000L);

    private static final BigDecimal UNLIMITED = new BigDecimal("1e30");

    String symbol() {
        return text("symbol", "instId");
    }

    String quoteAsset() {
        return text("quoteAsset", "quoteCoin", "quoteCcy", "settleCcy");
    }

    boolean isSpot() {
        return VenueRegistry.isSpot(venue);
    }

    BigDecimal tick() {
        return number("tickSize", "tickSz").orElseThrow();
    }

    BigDecimal step() {
        return number("LOT_SIZE.stepSize", "qtyStep", "basePrecision", "lotSz").orElseThrow();
    }

    BigDecimal contractSize() {
        return number("ctVal").orElse(ONE).multiply(number("ctMult").orElse(ONE));
    }

    BigDecimal largeValue() {
        return BigDecimal.valueOf(LARGE_ORDERS.getOrDefault(quoteAsset(), 100_000L));
    }

    /** The largest position that one market order can open and close. OKX states spot's {@code maxMktSz} in dollars. */
    BigDecimal maxQuantity() {
        return Stream.of(
                        number("LOT_SIZE.maxQty", "maxLimitOrderQty", "maxOrderQty", "maxLmtSz"),
                        number("MARKET_LOT_SIZE.maxQty", "maxMarketOrderQty", "maxMktOrderQty"),
                        isSpot() ? Optional.<BigDecimal>empty() : number("maxMktSz"))
                .flatMap(Optional::stream)
                .reduce(UNLIMITED, BigDecimal::min);
    }

    /** Only the venue enforces this limit. A step is left for the remainders of earlier trades. */
    BigDecimal maxPosition() {
        return number("MAX_POSITION.maxPosition").orElse(UNLIMITED).subtract(step());
    }

    BigDecimal minQuantity(BigDecimal price) {
        final BigDecimal ofValue = number("minNotional", "notional", "minOrderAmt", "minNotionalValue")
                .orElse(ZERO)
                .divide(price.multiply(contractSize()), MathContext.DECIMAL128);
        final BigDecimal listed =
                number("LOT_SIZE.minQty", "minOrderQty", "minSz").orElse(step());
        return round(ofValue.max(listed), step(), RoundingMode.CEILING);
    }

    /**
     * The lists have no prices. This one has four digits, which is low and so makes quantities large. It is higher where the largest
     * order would be worth too little, and it keeps a distance from the listed bounds.
     */
    BigDecimal plausiblePrice() {
        final BigDecimal ofLargestOrder = largeValue()
                .multiply(BigDecimal.TWO)
                .divide(maxQuantity().multiply(contractSize()), MathContext.DECIMAL64);
        final BigDecimal price = tick().multiply(BigDecimal.valueOf(1_237))
                .max(ofLargestOrder)
                .max(number("minPrice").orElse(ZERO).multiply(BigDecimal.TWO))
                .min(number("maxPrice").orElse(UNLIMITED).multiply(new BigDecimal("0.9")));
        return round(price, tick(), RoundingMode.FLOOR);
    }

    static BigDecimal round(BigDecimal value, BigDecimal step, RoundingMode mode) {
        return value.divide(step, 0, mode).multiply(step);
    }

    /** A bound of 0 is disabled. */
    private Optional<BigDecimal> number(String... names) {
        return Optional.of(text(names))
                .filter(text -> !text.isEmpty())
                .map(BigDecimal::new)
                .filter(number -> number.signum() > 0);
    }

    /** The first of the fields that has a value, at any depth. {@code TYPE.name} is a field of one of Binance's filters. */
    private String text(String... names) {
        for (final String name : names) {
            final int dot = name.indexOf('.');
            final JsonNode scope = dot < 0 ? json : filter(name.substring(0, dot));
            final String text = scope.findPath(name.substring(dot + 1)).asText();
            if (!text.isEmpty()) {
                return text;
            }
        }
        return "";
    }

    private JsonNode filter(String type) {
        for (final JsonNode filter : json.path("filters")) {
            if (filter.path("filterType").asText().equals(type)) {
                return filter;
            }
        }
        return json.path("none");
    }
}
