package io.lockstep.statemachine.engine.risk;

import static io.lockstep.statemachine.engine.Money.PPM;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;

/** Predicts whether the venue's price band, price bounds, notional bounds and rules for market orders accept an order. */
final class VenueFilters {
    private final Levels levels;
    private final Checks checks;

    VenueFilters(Levels levels, Checks checks) {
        this.levels = levels;
        this.checks = checks;
    }

    /** The quantity of the first attempt of an order; later parts of an iceberg or TWAP are not larger unless one is missed. */
    static long firstPartLots(Shard shard, OrderTerms terms, long lots) {
        final long step = shard.instrument().quantityStepLots();
        return switch (terms.algorithm()) {
            case NONE -> lots;
            case ICEBERG -> Math.min(lots, terms.displayLots());
            case TWAP -> Math.min(lots, Math.ceilDiv(Math.ceilDiv(lots, step), terms.slices()) * step);
        };
    }

    /** MARKET_LOT_SIZE. The maximum applies to each part that is sent, not to the whole order. */
    RejectReason marketQuantity(Shard shard, OrderTerms terms, long lots, long partLots) {
        if (!terms.type().isAtMarket() || !levels.has(Behaviour.ORDER_FILTERS)) {
            return RejectReason.NONE;
        }
        final OrderFilters filters = shard.instrument().filters();
        final long step = filters.marketStepLots();
        if (step > 0 && !checks.show(Check.QUANTITY_STEP, lots, step, lots % step == 0)) {
            return RejectReason.QUANTITY_STEP;
        }
        if (filters.marketMinLots() > 0 && !checks.atLeast(Check.MIN_QUANTITY, lots, filters.marketMinLots())) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        return filters.marketMaxLots() == 0 || checks.atMost(Check.MAX_QUANTITY, partLots, filters.marketMaxLots())
                ? RejectReason.NONE
                : RejectReason.QUANTITY_ABOVE_MAXIMUM;
    }

    /** PRICE_FILTER's minimum and maximum. */
    boolean isWithinBounds(Book book, long priceTicks) {
        return book.instrument().filters().allowsPrice(priceTicks) || !levels.has(Behaviour.ORDER_FILTERS);
    }

    /** PERCENT_PRICE, around the mark price if there is one. The price has passed the collar, so twice its value fits. */
    boolean isWithinBand(Book book, Side side, long priceTicks) {
        final Instrument instrument = book.instrument();
        final long twiceReference = book.markTicks() > 0 ? 2 * book.markTicks() : book.twiceMidTicks();
        final long twiceAway = 2 * priceTicks - twiceReference;
        final boolean isPassive = side.sign() * twiceAway < 0;
        if (isPassive && instrument.venue().hasOneSidedBands() && levels.has(Behaviour.ONE_SIDED_BANDS)) {
            return true;
        }
        final long bandPpm = twiceAway > 0 ? instrument.bandUpPpm() : instrument.bandDownPpm();
        return bandPpm == 0 || Math.abs(twiceAway) <= Money.multiplyDivide(twiceReference, bandPpm, PPM);
    }

    long minNotionalUnits(CheckedOrder order) {
        final Book book = order.shard().book();
        return isExempt(order, book.instrument().filters().marketHasMinNotional())
                ? 0
                : book.instrument().minNotionalUnits();
    }

    /** {@link Long#MAX_VALUE} if there is none. */
    long maxNotionalUnits(CheckedOrder order) {
        final Book book = order.shard().book();
        final long units = book.instrument().maxNotionalUnits();
        return units == 0 || isExempt(order, book.instrument().filters().marketHasMaxNotional())
                ? Long.MAX_VALUE
                : units;
    }

    private boolean isExempt(CheckedOrder order, boolean appliesToMarket) {
        return !appliesToMarket && order.terms().type().isAtMarket() && levels.has(Behaviour.ORDER_FILTERS);
    }

    /** The quantity whose value must reach the minimum notional. A TWAP skips a small slice, and makes up for it. */
    long smallestLots(CheckedOrder order) {
        final boolean isIceberg = order.terms().algorithm() == Algorithm.ICEBERG;
        return isIceberg && levels.has(Behaviour.SMALL_REMAINDERS) ? order.partLots : order.lots;
    }

    /** Whether MARKET_LOT_SIZE allows this quantity in one attempt of the order. */
    static boolean fitsOneOrder(CheckedOrder order, long lots) {
        final long maxLots = order.shard().instrument().filters().marketMaxLots();
        return maxLots == 0 || lots <= maxLots || !order.terms().type().isAtMarket();
    }

    /** Whether the venue would reject this remainder of an order as too small. */
    boolean isTooSmall(CheckedOrder rest) {
        final Instrument instrument = rest.shard().instrument();
        final boolean isAtMarket = rest.terms().type().isAtMarket();
        if (rest.lots < instrument.minQuantityLots()
                || (isAtMarket
                        && rest.lots < rest.shard().instrument().filters().marketMinLots())) {
            return true;
        }
        if (rest.valuedTicks() <= 0
                || (rest.terms().isReduceOnly() && !instrument.kind().isSpot())) {
            return false;
        }
        final long notionalUnits = instrument.notionalUnits(rest.valuedTicks(), rest.lots);
        return notionalUnits != Money.OVERFLOW && notionalUnits < minNotionalUnits(rest);
    }
}
