package io.lockstep.venue.exchange.entry;

import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.Stop;

/** Checks an order's price, quantity and notional against the instrument's filters. */
public final class Filters {
    private static final int PPM_EXPONENT = -6;

    private Filters() {}

    /** @param referenceTicks what a market order's notional is judged by; 0 is not known, and then it is not judged */
    static void check(Listing listing, OrderTerms terms, long referenceTicks) throws Refusal {
        if (!terms.type().isMarket()) {
            checkPrice(listing, terms.priceTicks());
        }
        final Stop stop = terms.stop();
        if (stop != null && (stop.ticks() > 0 || stop.trailingBips() == 0)) {
            checkPrice(listing, stop.ticks());
        }
        checkQuantity(listing, terms.quantityLots());
        if (terms.type().isMarket()) {
            checkMarketQuantity(listing, terms.quantityLots());
        }
        checkNotional(listing, terms, terms.type().isMarket() ? referenceTicks : terms.priceTicks());
    }

    /**
     * Whether a price is near enough to the market. Spot has two bounds for each side; USD-M rejects only what would be paid too much, or
     * sold too cheap, and a market order by where it would begin to trade.
     *
     * @param marketTicks spot's average price of the last minutes, USD-M's mark; 0 is not known, and then nothing is judged
     * @param bestTicks the best price of the other side; 0 is not known
     */
    static void checkBand(Listing listing, OrderTerms terms, long marketTicks, long bestTicks) throws Refusal {
        final FeedTerms rules = listing.rules().terms();
        final boolean isMarket = terms.type().isMarket();
        final long ticks = isMarket ? bestTicks : terms.priceTicks();
        final boolean isSpot = listing.market() == Market.SPOT;
        if (marketTicks == 0 || ticks == 0 || rules.bandUpPpm() == 0 || (isSpot && isMarket)) {
            return;
        }
        final boolean isBuy = terms.side() == OrderSide.BUY;
        final FeedFilters.SideBands bands = listing.bands();
        final long highestTicks =
                marketTicks + Decimals.product(marketTicks, isBuy ? bands.buyUpPpm() : bands.sellUpPpm(), PPM_EXPONENT);
        final long lowestTicks = marketTicks
                - Decimals.product(marketTicks, isBuy ? bands.buyDownPpm() : bands.sellDownPpm(), PPM_EXPONENT);
        final boolean isTooHigh = ticks > highestTicks && (isSpot || isBuy);
        final boolean isTooLow = ticks < lowestTicks && (isSpot || !isBuy);
        if (!isTooHigh && !isTooLow) {
            return;
        }
        if (isSpot) {
            throw new Refusal(VenueError.filter("PERCENT_PRICE_BY_SIDE"));
        }
        if (isMarket) {
            throw new Refusal(VenueError.USDM_MARKET_TOO_FAR);
        }
        throw new Refusal(
                isTooHigh
                        ? VenueError.usdmPriceAbove(listing.price(highestTicks))
                        : VenueError.usdmPriceBelow(listing.price(lowestTicks)));
    }

    /** USD-M: whether a limit is near enough to the price that its order waits for. */
    static void checkWaitingBand(Listing listing, OrderTerms terms, long stopTicks) throws Refusal {
        final FeedTerms rules = listing.rules().terms();
        if (rules.bandUpPpm() == 0) {
            return;
        }
        final long highestTicks = stopTicks + Decimals.product(stopTicks, rules.bandUpPpm(), PPM_EXPONENT);
        final long lowestTicks = stopTicks - Decimals.product(stopTicks, rules.bandDownPpm(), PPM_EXPONENT);
        if (terms.side() == OrderSide.BUY && terms.priceTicks() > highestTicks) {
            throw new Refusal(VenueError.usdmWaitingPrice(true, listing.price(highestTicks)));
        }
        if (terms.side() == OrderSide.SELL && terms.priceTicks() < lowestTicks) {
            throw new Refusal(VenueError.usdmWaitingPrice(false, listing.price(lowestTicks)));
        }
    }

    private static void checkPrice(Listing listing, long priceTicks) throws Refusal {
        if (priceTicks <= 0) {
            throw new Refusal(
                    listing.market() == Market.SPOT
                            ? VenueError.filter("PRICE_FILTER")
                            : VenueError.USDM_PRICE_BELOW_ZERO);
        }
        if (priceTicks < listing.rules().filters().minPriceTicks()) {
            throw new Refusal(
                    listing.market() == Market.SPOT
                            ? VenueError.filter("PRICE_FILTER")
                            : VenueError.USDM_PRICE_TOO_LOW);
        }
        if (priceTicks > listing.maxPriceTicks()) {
            throw new Refusal(listing.market().priceTooHigh());
        }
        if (priceTicks % listing.rules().priceStepTicks() != 0) {
            throw new Refusal(listing.market().priceStep());
        }
    }

    private static void checkQuantity(Listing listing, long quantityLots) throws Refusal {
        if (quantityLots < listing.rules().minQuantityLots()) {
            throw new Refusal(
                    listing.market() == Market.SPOT
                            ? VenueError.filter("LOT_SIZE")
                            : VenueError.USDM_QUANTITY_TOO_SMALL);
        }
        if (quantityLots > listing.rules().maxQuantityLots()) {
            throw new Refusal(listing.market().quantityTooLarge());
        }
        if (quantityLots % listing.rules().quantityStepLots() != 0) {
            throw new Refusal(listing.market().quantityStep());
        }
    }

    static void checkMarketQuantity(Listing listing, long quantityLots) throws Refusal {
        final FeedFilters.MarketOrders rules = listing.marketOrders();
        final VenueError ofUsdm;
        if (quantityLots < rules.minLots()) {
            ofUsdm = VenueError.USDM_QUANTITY_TOO_SMALL;
        } else if (quantityLots > rules.maxLots()) {
            ofUsdm = VenueError.USDM_QUANTITY_TOO_LARGE;
        } else if (quantityLots % rules.stepLots() != 0) {
            ofUsdm = VenueError.USDM_QUANTITY_STEP;
        } else {
            return;
        }
        throw new Refusal(listing.market() == Market.SPOT ? VenueError.filter("MARKET_LOT_SIZE") : ofUsdm);
    }

    /** Spot's MAX_POSITION: the balance of the base asset, the open buys and this buy together. */
    static void checkPosition(PaperAccount account, Holding holding, OrderTerms terms) throws Refusal {
        final Listing listing = holding.listing();
        final long capLots = listing.caps().positionLots();
        if (capLots == 0 || terms.side() != OrderSide.BUY) {
            return;
        }
        final long buyingLots = terms.quantityLots()
                + holding.open().stream()
                        .filter(order -> order.terms().side() == OrderSide.BUY)
                        .mapToLong(PaperOrder::leavesLots)
                        .sum();
        final long heldUnits = account.balance(Market.SPOT, listing.rules().baseAsset());
        if (Decimals.sum(heldUnits, listing.baseUnits(buyingLots)) > listing.baseUnits(capLots)) {
            throw new Refusal(VenueError.filter("MAX_POSITION"));
        }
    }

    private static void checkNotional(Listing listing, OrderTerms terms, long priceTicks) throws Refusal {
        if (priceTicks == 0 || terms.mustReduce()) {
            return;
        }
        final long notionalUnits = listing.notionalUnits(priceTicks, terms.quantityLots());
        if (notionalUnits == Long.MAX_VALUE) {
            throw new Refusal(listing.market().priceTooHigh());
        }
        checkNotional(listing, notionalUnits, terms.type().isMarket());
    }

    /** Checks an order's value; the symbol's filters decide which bounds apply to a market order. */
    static void checkNotional(Listing listing, long notionalUnits, boolean isMarket) throws Refusal {
        final long maxUnits = listing.rules().terms().maxNotionalUnits();
        final FeedFilters.MarketOrders market = listing.rules().filters().marketOrders();
        if ((!isMarket || market.hasMaxNotional()) && maxUnits > 0 && notionalUnits > maxUnits) {
            throw new Refusal(VenueError.filter("NOTIONAL"));
        }
        if ((!isMarket || market.hasMinNotional())
                && notionalUnits < listing.rules().minNotionalUnits()) {
            throw new Refusal(
                    listing.market() == Market.SPOT
                            ? VenueError.filter("NOTIONAL")
                            : VenueError.usdmNotional(
                                    Decimals.text(listing.rules().minNotionalUnits(), Decimals.MONEY_EXPONENT, 0)));
        }
    }
}
