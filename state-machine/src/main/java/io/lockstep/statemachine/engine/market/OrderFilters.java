package io.lockstep.statemachine.engine.market;

/**
 * The venue's order filters of an instrument that are not part of its definition: price bounds, and the rules for market orders.
 * A bound of 0 is disabled.
 */
public final class OrderFilters {
    private long minPriceTicks;
    private long maxPriceTicks;
    private long marketMinLots;
    private long marketMaxLots;
    private long marketStepLots;
    private boolean marketHasMinNotional = true;
    private boolean marketHasMaxNotional = true;

    /** Sets the bounds of a limit price. */
    public OrderFilters prices(long minTicks, long maxTicks) {
        minPriceTicks = minTicks;
        maxPriceTicks = maxTicks;
        return this;
    }

    /** Sets the quantity rules of a market order. */
    public OrderFilters marketLots(long minLots, long maxLots, long stepLots) {
        marketMinLots = minLots;
        marketMaxLots = maxLots;
        marketStepLots = stepLots;
        return this;
    }

    /** Sets whether the instrument's notional bounds apply to market orders. */
    public OrderFilters marketNotional(boolean hasMinimum, boolean hasMaximum) {
        marketHasMinNotional = hasMinimum;
        marketHasMaxNotional = hasMaximum;
        return this;
    }

    public void copy(OrderFilters other) {
        prices(other.minPriceTicks, other.maxPriceTicks)
                .marketLots(other.marketMinLots, other.marketMaxLots, other.marketStepLots)
                .marketNotional(other.marketHasMinNotional, other.marketHasMaxNotional);
    }

    public boolean isValid() {
        return isRange(minPriceTicks, maxPriceTicks) && isRange(marketMinLots, marketMaxLots) && marketStepLots >= 0;
    }

    private static boolean isRange(long min, long max) {
        return min >= 0 && (max == 0 || max >= min);
    }

    /** Whether these are the filters of an instrument for which none were set. */
    public boolean isDefault() {
        return (minPriceTicks | maxPriceTicks | marketMinLots | marketMaxLots | marketStepLots) == 0
                && marketHasMinNotional
                && marketHasMaxNotional;
    }

    public boolean allowsPrice(long ticks) {
        return ticks >= minPriceTicks && (maxPriceTicks == 0 || ticks <= maxPriceTicks);
    }

    public long minPriceTicks() {
        return minPriceTicks;
    }

    public long maxPriceTicks() {
        return maxPriceTicks;
    }

    public long marketMinLots() {
        return marketMinLots;
    }

    public long marketMaxLots() {
        return marketMaxLots;
    }

    public long marketStepLots() {
        return marketStepLots;
    }

    public boolean marketHasMinNotional() {
        return marketHasMinNotional;
    }

    public boolean marketHasMaxNotional() {
        return marketHasMaxNotional;
    }
}
