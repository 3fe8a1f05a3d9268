package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.gatewayingress.feed.protocol.KnownNames;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Every field of what the feed reads: what is used, and what is left out and why. What stands in neither is in no document
 * that we know, and {@link UnknownFields} counts it. The words {@code stream} and {@code data} are of the envelope that
 * events come in.
 */
enum FeedFields implements KnownNames {
    /** The best bid and ask. */
    QUOTE("stream data e s u b B a A", received("E T"), shared("st ps")),
    TRADE(
            "stream data e s t p q m X",
            received("E T"),
            new Ignored("ids of other participants' orders", "a b"),
            new Ignored("documented as unused", "M"),
            shared("st ps")),
    /** What one order took at one price: USD-M documents no other trades. */
    AGGREGATE_TRADE(
            "stream data e s a p q m",
            received("E T"),
            new Ignored("ids of the first and last aggregated trade", "f l"),
            new Ignored("the quantity without retail-only orders: the total is used", "nq"),
            new Ignored("documented as unused", "M"),
            shared("st ps")),
    DEPTH_UPDATE("stream data e s U u pu b a", received("E T"), shared("st ps")),
    MARK(
            "stream data e s p i r T",
            received("E"),
            new Ignored("relevant only in the last hour before delivery", "P"),
            new Ignored("a moving average of the mark price: the engine uses the mark price", "ap"),
            shared("st ps")),
    DEPTH_SNAPSHOT("lastUpdateId bids asks", received("E T")),

    /** The body itself. */
    EXCHANGE_INFO(
            "symbols",
            received("timezone serverTime"),
            new Ignored("limits of requests: the order gateway reads them", "rateLimits"),
            new Ignored("account limits across symbols: the venue enforces them", "exchangeFilters"),
            new Ignored("an order is sent to one book only", "sors"),
            new Ignored("margin of an asset: read from the account's wallet", "assets"),
            new Ignored("follows from the URL", "futuresType")),

    /** An entry of {@code symbols}. */
    SYMBOL(
            "symbol status baseAsset quoteAsset marginAsset contractType deliveryDate pricePrecision quantityPrecision"
                    + " filters",
            new Ignored(
                    "precision of amounts: the engine uses its own units",
                    "baseAssetPrecision quotePrecision quoteAssetPrecision baseCommissionPrecision"
                            + " quoteCommissionPrecision"),
            new Ignored(
                    "supported order types: the engine emulates all but plain orders",
                    "orderTypes timeInForce icebergAllowed ocoAllowed otoAllowed opoAllowed quoteOrderQtyMarketAllowed"
                            + " allowTrailingStop cancelReplaceAllowed amendAllowed pegInstructionsAllowed"
                            + " triggerProtect"),
            new Ignored(
                    "trading permissions: the venue enforces them on each order",
                    "isSpotTradingAllowed isMarginTradingAllowed permissions permissionSets permissionList"),
            new Ignored(
                    "the engine prevents self-trades before it sends an order",
                    "defaultSelfTradePreventionMode allowedSelfTradePreventionModes"),
            new Ignored(
                    "margin and liquidation parameters come from the margin terms",
                    "maintMarginPercent requiredMarginPercent liquidationFee settlePlan"),
            new Ignored("the maximum slippage of a market order: the venue enforces it", "marketTakeBound"),
            new Ignored("for people", "pair underlyingType underlyingSubType onboardDate maxMoveOrderLimit")),

    /** Kinds of {@link #FILTER filters}, by their {@code filterType}. */
    FILTER_TYPE(
            "PRICE_FILTER LOT_SIZE MARKET_LOT_SIZE MIN_NOTIONAL NOTIONAL PERCENT_PRICE PERCENT_PRICE_BY_SIDE"
                    + " MAX_NUM_ORDERS MAX_NUM_ALGO_ORDERS MAX_NUM_ORDER_LISTS MAX_POSITION",
            new Ignored(
                    "the gateway neither sends iceberg orders nor amends orders",
                    "MAX_NUM_ICEBERG_ORDERS MAX_NUM_ORDER_AMENDS"),
            new Ignored("specific to an account: the venue rejects what exceeds it", "MAX_ASSET"),
            new Ignored(
                    "applies to order types that the engine emulates",
                    "ICEBERG_PARTS TRAILING_DELTA POSITION_RISK_CONTROL")),

    /** An entry of {@code filters}. */
    FILTER(
            "filterType tickSize stepSize minQty maxQty minNotional maxNotional notional multiplierUp multiplierDown"
                    + " bidMultiplierUp bidMultiplierDown askMultiplierUp askMultiplierDown minPrice maxPrice"
                    + " applyToMarket applyMinToMarket applyMaxToMarket limit maxNumOrders maxNumAlgoOrders maxNumOrderLists maxPosition",
            new Ignored("precision: numbers are read exactly as written", "priceExponent multiplierDecimal"),
            new Ignored("the period of the venue's average price", "avgPriceMins"),
            new Ignored(
                    "belongs to unused filters",
                    "maxNumIcebergOrders maxNumOrderAmends"
                            + " asset minTrailingAboveDelta maxTrailingAboveDelta minTrailingBelowDelta"
                            + " maxTrailingBelowDelta positionControlSide")),

    /** An entry of fundingInfo. */
    FUNDING_INFO(
            "symbol fundingIntervalHours",
            new Ignored(
                    "bounds of the funding rate: the rate itself comes with the mark price",
                    "adjustedFundingRateCap" + " adjustedFundingRateFloor"),
            new Ignored("for people", "disclaimer updateTime"));

    /** Fields that are left out, and why. */
    record Ignored(String why, String names) {}

    private static final int LETTER_MIN = 64;
    private static final int LETTER_MAX = 127;

    @SuppressWarnings("ImmutableEnumChecker") // copies that nobody can change
    private final List<String> used;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Ignored> ignored;

    private final long letters;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<String> words;

    FeedFields(String used, Ignored... ignored) {
        this.used = List.of(used.split(" "));
        this.ignored = List.of(ignored);
        final List<String> all = new ArrayList<>(this.used);
        this.ignored.forEach(each -> all.addAll(List.of(each.names.split(" "))));
        long bits = 0;
        final Set<String> longer = new HashSet<>();
        for (final String name : all) {
            bits |= letter(name);
            if (letter(name) == 0) {
                longer.add(name);
            }
        }
        letters = bits;
        words = Set.copyOf(longer);
    }

    private static Ignored received(String names) {
        return new Ignored("the receive time is used", names);
    }

    private static Ignored shared(String names) {
        return new Ignored("USD-M and COIN-M share a stream: the symbol identifies the market", names);
    }

    /** A bit for each name of one letter, 0 for every other name. */
    static long letter(String name) {
        if (name.length() != 1) {
            return 0;
        }
        final char c = name.charAt(0);
        return c < LETTER_MIN || c > LETTER_MAX ? 0 : 1L << (c - LETTER_MIN);
    }

    /** The name of a bit. */
    static String name(int bit) {
        return String.valueOf((char) (LETTER_MIN + bit));
    }

    List<String> used() {
        return used;
    }

    List<Ignored> ignored() {
        return ignored;
    }

    /** Names of one letter, as bits. */
    long letters() {
        return letters;
    }

    @Override
    public boolean knows(String name) {
        final long bit = letter(name);
        return bit == 0 ? words.contains(name) : (letters & bit) != 0;
    }
}
