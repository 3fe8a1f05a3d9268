package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** The venue's order filters, and how an order that is sent in parts fits them. */
final class ModelFilters {
    private ModelFilters() {}

    static RejectReason set(@Nullable ModelInstrument instrument, Input.Filters filters) {
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final boolean isNegative = filters.minPrice() < 0 || filters.marketMin() < 0 || filters.marketStep() < 0;
        if (isNegative
                || exceeds(filters.minPrice(), filters.maxPrice())
                || exceeds(filters.marketMin(), filters.marketMax())) {
            return RejectReason.INVALID_VALUE;
        }
        instrument.filters = filters;
        return RejectReason.NONE;
    }

    private static boolean exceeds(long value, long maximum) {
        return maximum != 0 && value > maximum;
    }

    static boolean isOutOfBounds(ModelInstrument instrument, long price) {
        return price < instrument.filters.minPrice() || exceeds(price, instrument.filters.maxPrice());
    }

    /** The first part of an order of this many lots. */
    static long part(ModelInstrument instrument, Input.Leg leg, long lots) {
        return switch (leg.algorithm()) {
            case NONE -> lots;
            case ICEBERG -> Math.min(leg.display(), lots);
            case TWAP -> {
                final BigInteger step = whole(instrument.rules.quantityStepLots());
                final BigInteger divisor = step.multiply(whole(leg.slices()));
                final BigInteger steps =
                        whole(lots).add(divisor).subtract(BigInteger.ONE).divide(divisor);
                yield steps.multiply(step).min(whole(lots)).longValue();
            }
        };
    }

    static RejectReason marketQuantity(ModelInstrument instrument, Input.Leg leg, long lots, long part) {
        final Input.Filters filters = instrument.filters;
        if (!ModelOrder.isAtMarket(leg.type())) {
            return RejectReason.NONE;
        } else if (filters.marketStep() != 0 && lots % filters.marketStep() != 0) {
            return RejectReason.QUANTITY_STEP;
        } else if (lots < filters.marketMin()) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        return exceeds(part, filters.marketMax()) ? RejectReason.QUANTITY_ABOVE_MAXIMUM : RejectReason.NONE;
    }

    /** The part, or all that is left if the venue would not accept the rest by itself. */
    static long withRest(ModelOrder order, long part) {
        final ModelInstrument instrument = order.shard.instrument;
        final long rest = order.leaves() - part;
        final long minimum =
                Math.max(instrument.rules.minQuantityLots(), order.isAtMarket() ? instrument.filters.marketMin() : 0);
        final long price =
                !order.isAtMarket() ? order.price : order.leg.side() == Side.BUY ? instrument.ask : instrument.bid;
        final boolean isExempt = (order.leg.reduceOnly() && !instrument.isSpot())
                || (order.isAtMarket() && !instrument.filters.marketHasMinNotional());
        final boolean isWorthTooLittle = !isExempt
                && price > 0
                && instrument.notional(price, whole(rest)).compareTo(whole(instrument.rules.minNotionalUnits())) < 0;
        final boolean isTooLarge = order.isAtMarket() && exceeds(order.leaves(), instrument.filters.marketMax());
        return rest > 0 && !isTooLarge && (rest < minimum || isWorthTooLittle) ? order.leaves() : part;
    }
}
