package io.lockstep.venue.exchange.listing;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueLimits;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** An instrument that the venue lists, and how its numbers are written. */
public final class Listing {
    /** Spot writes every price and quantity with eight decimals. */
    private static final int SPOT_DECIMALS = 8;

    private static final int AVERAGE_DECIMALS = 5;
    private static final int LOT_EXPONENT_MIN = -8;

    /** A larger lot would be beyond the 92 billion coins of a position. */
    private static final int EXPONENT_MAX = 10;

    /** Prices can be finer than quantities, because money and balances are counted in 10^-8 but a price is only a ratio. */
    private static final int PRICE_EXPONENT_MIN = -16;

    /** The highest price is a billion price steps, or for a fine step ten million of the quote asset, within 10^12 ticks. */
    private static final long MAX_PRICE_STEPS = 1_000_000_000L;

    private static final int MAX_PRICE_DIGITS = 7;
    private static final int MAX_TICK_DIGITS = 12;

    private FeedInstrument rules;
    private int quantityDecimals;
    private final FeedInstrument source;
    private final int roomDigits;
    private final Market market;

    /** A quantity of 1 is {@code contractFactor * 10^contractExponent} of the base asset. */
    private final long contractFactor;

    private final int contractExponent;

    public Listing(FeedInstrument rules) {
        this(rules, 0, FeedTerms.AMOUNTS);
    }

    /** @param maxRoomDigits its lots have up to this many more decimals than the source's, so that the step can become finer */
    Listing(FeedInstrument rules, int maxRoomDigits, long contractUnits) {
        final Market of = Market.of(rules.venue());
        if (of == null) {
            throw new IllegalArgumentException(
                    rules.symbol() + " is listed on " + rules.venue() + ", which the paper venue does not simulate");
        }
        checkExponent(rules, "tick size", rules.priceExponent(), PRICE_EXPONENT_MIN);
        checkExponent(rules, "lot size", rules.quantityExponent(), LOT_EXPONENT_MIN);
        if (rules.priceStepTicks() < 1 || rules.quantityStepLots() < 1) {
            throw new IllegalArgumentException(
                    rules.symbol() + ": the price step and the quantity step must be at least 1");
        }
        if (rules.minQuantityLots() < 1 || rules.maxQuantityLots() < rules.minQuantityLots()) {
            throw new IllegalArgumentException(
                    rules.symbol() + ": the minimum quantity must be at least 1 lot and at most the maximum quantity");
        }
        if (rules.minNotionalUnits() < 0) {
            throw new IllegalArgumentException(rules.symbol() + ": the minimum notional must not be negative");
        }
        source = rules;
        market = of;
        final BigDecimal contractSize =
                BigDecimal.valueOf(contractUnits, -Decimals.MONEY_EXPONENT).stripTrailingZeros();
        contractFactor = contractSize.unscaledValue().longValueExact();
        contractExponent = -contractSize.scale();
        roomDigits = Math.min(maxRoomDigits, rules.quantityExponent() - LOT_EXPONENT_MIN);
        this.rules = count(rules, new Units(rules.priceExponent(), rules.quantityExponent() - roomDigits));
        quantityDecimals = of == Market.SPOT ? SPOT_DECIMALS : Math.max(0, -rules.quantityExponent());
    }

    private static FeedInstrument count(FeedInstrument rules, Units units) {
        final FeedInstrument counted = units.count(rules);
        if (counted == null) {
            throw new IllegalArgumentException(rules.symbol() + ": the steps cannot be counted in " + units);
        }
        return counted;
    }

    private static void checkExponent(FeedInstrument rules, String name, int exponent, int min) {
        if (exponent < min || exponent > EXPONENT_MAX) {
            throw new IllegalArgumentException(rules.symbol() + ": the " + name + " is 10^" + exponent
                    + ", but must be between 10^" + min + " and 10^" + EXPONENT_MAX);
        }
    }

    /** From here on other rules hold, in the same ticks and lots. */
    public void change(FeedInstrument newRules) {
        rules = count(newRules, Units.of(rules));
        quantityDecimals = Math.max(quantityDecimals, Decimals.places(quantity(rules.quantityStepLots())));
    }

    /** The rules at the venue's start, in the lots of its market data. */
    public FeedInstrument source() {
        return source;
    }

    /** Converts a quantity of the market data. */
    public long lotsOfSource(long sourceLots) {
        return roomDigits == 0 ? sourceLots : Decimals.product(sourceLots, 1, roomDigits);
    }

    public FeedInstrument rules() {
        return rules;
    }

    public Market market() {
        return market;
    }

    public String symbol() {
        return rules.symbol();
    }

    public int instrumentId() {
        return rules.instrumentId();
    }

    /** Whether new orders are taken: otherwise it is in a break, or its orders can only be cancelled. */
    public boolean isTrading() {
        return rules.terms().status() == InstrumentStatus.TRADING;
    }

    /** In the venue's words. */
    public String status() {
        return switch (rules.terms().status()) {
            case TRADING -> "TRADING";
            case CANCEL_ONLY -> "CANCEL_ONLY";
            case CLOSED, SBE_UNKNOWN, NULL_VAL -> market == Market.SPOT ? "BREAK" : "CLOSE";
        };
    }

    /** What a lot cost on the average, in ticks, rounded toward zero. */
    public long averageTicks(long notionalUnits, long quantityLots) {
        final int exponent = -notionalExponent();
        return exponent >= 0
                ? Decimals.quotient(notionalUnits, exponent, quantityLots) / contractFactor
                : notionalUnits / Decimals.product(quantityLots, contractFactor, -exponent);
    }

    private int notionalExponent() {
        return rules.priceExponent() + rules.quantityExponent() + contractExponent - Decimals.MONEY_EXPONENT;
    }

    /** Price times quantity, in 10^-8 of the quote asset, rounded toward zero. */
    public long notionalUnits(long priceTicks, long quantityLots) {
        return Decimals.product(priceTicks * contractFactor, quantityLots, notionalExponent());
    }

    /** A quantity, in 10^-8 of the base asset, or of a contract if it is {@linkplain Listings#inContracts listed in them}. */
    public long baseUnits(long quantityLots) {
        return Decimals.product(quantityLots, 1, rules.quantityExponent() - Decimals.MONEY_EXPONENT);
    }

    /** The highest price that an order may have. */
    public long maxPriceTicks() {
        final int digits = Math.clamp(MAX_PRICE_DIGITS - rules.priceExponent(), 0, MAX_TICK_DIGITS);
        return or(
                rules.filters().maxPriceTicks(),
                Math.max(MAX_PRICE_STEPS * rules.priceStepTicks(), Math.powExact(10L, digits)));
    }

    public long minPriceTicks() {
        return or(rules.filters().minPriceTicks(), rules.priceStepTicks());
    }

    /** MARKET_LOT_SIZE, with LOT_SIZE's value for each bound that it disables. */
    public FeedFilters.MarketOrders marketOrders() {
        final FeedFilters.MarketOrders listed = rules.filters().marketOrders();
        return new FeedFilters.MarketOrders(
                or(listed.minLots(), rules.minQuantityLots()),
                or(listed.maxLots(), rules.maxQuantityLots()),
                or(listed.stepLots(), rules.quantityStepLots()),
                listed.hasMinNotional(),
                listed.hasMaxNotional());
    }

    /** The band of each side; both are the same unless the symbol lists PERCENT_PRICE_BY_SIDE. */
    public FeedFilters.SideBands bands() {
        final long upPpm = rules.terms().bandUpPpm();
        final long downPpm = rules.terms().bandDownPpm();
        final FeedFilters.SideBands listed = rules.filters().sideBands();
        return listed.isListed() ? listed : new FeedFilters.SideBands(upPpm, downPpm, upPpm, downPpm);
    }

    /** The listed caps, or Binance's usual ones; only the position may be without a cap. */
    public FeedFilters.AccountCaps caps() {
        final FeedFilters.AccountCaps listed = rules.filters().caps();
        return new FeedFilters.AccountCaps(
                or(listed.orders(), VenueLimits.OPEN_ORDERS),
                or(
                        listed.algoOrders(),
                        market == Market.SPOT ? VenueLimits.OPEN_STOPS : VenueLimits.OPEN_DERIVATIVE_STOPS),
                or(listed.orderLists(), VenueLimits.OPEN_ORDER_LISTS),
                listed.positionLots());
    }

    private static long or(long listed, long otherwise) {
        return listed > 0 ? listed : otherwise;
    }

    public int priceDecimals() {
        return Math.max(market == Market.SPOT ? SPOT_DECIMALS : 0, -rules.priceExponent());
    }

    public int quantityDecimals() {
        return quantityDecimals;
    }

    public String price(long ticks) {
        return Decimals.text(ticks, rules.priceExponent(), priceDecimals());
    }

    public String quantity(long lots) {
        return Decimals.shortest(lots, rules.quantityExponent(), quantityDecimals());
    }

    /** Money over quantity, rounded to the venue's decimals: for people, not for books. */
    public String averagePrice(long notionalUnits, long quantityLots) {
        final int decimals = Math.max(AVERAGE_DECIMALS, priceDecimals());
        if (quantityLots == 0) {
            return BigDecimal.ZERO.setScale(decimals).toPlainString();
        }
        final BigDecimal notional = BigDecimal.valueOf(notionalUnits, -Decimals.MONEY_EXPONENT);
        final BigDecimal quantity = BigDecimal.valueOf(quantityLots, -rules.quantityExponent())
                .multiply(BigDecimal.valueOf(contractFactor, -contractExponent));
        return notional.divide(quantity, decimals, RoundingMode.HALF_UP).toPlainString();
    }

    @Override
    public String toString() {
        return market + " " + symbol();
    }
}
