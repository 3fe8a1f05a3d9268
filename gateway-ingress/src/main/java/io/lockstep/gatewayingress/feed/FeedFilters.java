package io.lockstep.gatewayingress.feed;

/**
 * The venue's order filters of an instrument beyond its steps and sizes, in the instrument's ticks and lots. A bound of 0 is
 * disabled. The engine applies the price bounds and the rules for market orders; the paper venue applies all.
 *
 * @param sideBands spot's PERCENT_PRICE_BY_SIDE; {@link FeedTerms} has the wider of the two sides
 */
public record FeedFilters(
        long minPriceTicks,
        long maxPriceTicks,
        MarketOrders marketOrders,
        SideBands sideBands,
        AccountCaps caps,
        FinerStep finerStep) {
    public static final FeedFilters NONE = new FeedFilters(
            0, 0, new MarketOrders(0, 0, 0, true, false), new SideBands(0, 0, 0, 0), new AccountCaps(0, 0, 0, 0));

    public FeedFilters(
            long minPriceTicks, long maxPriceTicks, MarketOrders marketOrders, SideBands sideBands, AccountCaps caps) {
        this(minPriceTicks, maxPriceTicks, marketOrders, sideBands, caps, FinerStep.NONE);
    }

    /** A market order's step and minimum in 10^-12 of a lot, if that step is no whole number of lots. */
    public record FinerStep(long step, long minimum) {
        static final FinerStep NONE = new FinerStep(0, 0);
    }

    /** MARKET_LOT_SIZE, and whether the instrument's notional bounds apply to market orders. */
    public record MarketOrders(
            long minLots, long maxLots, long stepLots, boolean hasMinNotional, boolean hasMaxNotional) {}

    /** How far a limit price may be above and below the reference price, in parts per million. */
    public record SideBands(long buyUpPpm, long buyDownPpm, long sellUpPpm, long sellDownPpm) {
        public boolean isListed() {
            return buyUpPpm > 0;
        }
    }

    /** What one account may have on the symbol: MAX_NUM_ORDERS, MAX_NUM_ALGO_ORDERS, MAX_NUM_ORDER_LISTS and MAX_POSITION. */
    public record AccountCaps(long orders, long algoOrders, long orderLists, long positionLots) {}

    /** The same filters in other ticks and lots. */
    FeedFilters scaled(Scale price, Scale quantity, FinerStep step) {
        return new FeedFilters(
                price.up(minPriceTicks),
                price.down(maxPriceTicks),
                new MarketOrders(
                        quantity.up(marketOrders.minLots),
                        quantity.down(marketOrders.maxLots),
                        Math.max(0, quantity.wholeStep(marketOrders.stepLots)),
                        marketOrders.hasMinNotional,
                        marketOrders.hasMaxNotional),
                sideBands,
                new AccountCaps(caps.orders, caps.algoOrders, caps.orderLists, quantity.down(caps.positionLots)),
                step);
    }
}
