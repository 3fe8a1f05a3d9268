package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.protocol.Decimals;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the filters of an exchangeInfo symbol that {@link FeedFilters} holds. The venue enforces them anyway, so a bound that is
 * missing or unreadable counts as disabled and does not keep the instrument from trading.
 */
final class SymbolFilters {
    private static final int PPM_EXPONENT = -6;
    private static final long PPM = 1_000_000;

    private final Map<String, Map<String, String>> byType = new HashMap<>();

    void add(Map<String, String> filter) {
        byType.put(filter.getOrDefault("filterType", ""), filter);
    }

    FeedFilters read(int priceExponent, int quantityExponent) {
        final boolean hasMinNotional = !text("NOTIONAL", "applyMinToMarket").equals("false")
                && !text("MIN_NOTIONAL", "applyToMarket").equals("false");
        return new FeedFilters(
                number("PRICE_FILTER", "minPrice", priceExponent),
                number("PRICE_FILTER", "maxPrice", priceExponent),
                new FeedFilters.MarketOrders(
                        number("MARKET_LOT_SIZE", "minQty", quantityExponent),
                        number("MARKET_LOT_SIZE", "maxQty", quantityExponent),
                        number("MARKET_LOT_SIZE", "stepSize", quantityExponent),
                        hasMinNotional,
                        text("NOTIONAL", "applyMaxToMarket").equals("true")),
                new FeedFilters.SideBands(
                        away("bidMultiplierUp"),
                        away("bidMultiplierDown"),
                        away("askMultiplierUp"),
                        away("askMultiplierDown")),
                new FeedFilters.AccountCaps(
                        Math.max(number("MAX_NUM_ORDERS", "maxNumOrders", 0), number("MAX_NUM_ORDERS", "limit", 0)),
                        number("MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders", 0),
                        number("MAX_NUM_ORDER_LISTS", "maxNumOrderLists", 0),
                        number("MAX_POSITION", "maxPosition", quantityExponent)));
    }

    private long away(String multiplier) {
        final String type = "PERCENT_PRICE_BY_SIDE";
        return text(type, multiplier).isEmpty() ? 0 : Math.abs(number(type, multiplier, PPM_EXPONENT) - PPM);
    }

    /** Rounded down: spot's maximum for market orders has more decimals than a lot. */
    private long number(String type, String name, int exponent) {
        final char[] text = text(type, name).toCharArray();
        return Math.max(0, Decimals.parseDown(text, 0, text.length, exponent));
    }

    private String text(String type, String name) {
        return byType.getOrDefault(type, Map.of()).getOrDefault(name, "");
    }
}
