package io.lockstep.gatewayingress.feed;

import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What ticks and lots of an instrument are. A log settles that with its first definition of the instrument and for ever, so that
 * no number in it changes its meaning; the steps that a venue allows are rules beside it, and may change both ways.
 *
 * @param priceExponent a tick is 10^this of the quote asset
 * @param quantityExponent a lot is 10^this of the base asset, or of a contract
 */
public record Units(int priceExponent, int quantityExponent) {
    /** A venue makes its price step finer when the price has fallen to a tenth: that may happen twice. */
    private static final int PRICE_ROOM = 2;

    private static final int FINEST = -18;

    /** Those that an instrument's rules are counted in. */
    public static Units of(FeedInstrument instrument) {
        return new Units(instrument.priceExponent(), instrument.quantityExponent());
    }

    /**
     * Those for an instrument that is new to a log: its price step may become finer. Its lot gets no room, because what
     * fees leave of a position, and nobody can sell, would count as one.
     */
    static Units withRoom(FeedInstrument instrument) {
        final int step = instrument.priceExponent() + zeros(instrument.priceStepTicks());
        return new Units(
                Math.min(instrument.priceExponent(), Math.max(FINEST, step - PRICE_ROOM)),
                instrument.quantityExponent());
    }

    /** Whether the price step fits such units. The quantity step always does, because the lot stays the same. */
    static boolean hasRoom(FeedInstrument instrument) {
        final Scale price = new Scale(instrument.priceExponent(), withRoom(instrument).priceExponent);
        return price.exact(instrument.priceStepTicks()) != Scale.NONE;
    }

    /** An instrument counted in such units. */
    public static FeedInstrument withRoomIn(FeedInstrument instrument) {
        return Objects.requireNonNull(withRoom(instrument).count(instrument));
    }

    private static int zeros(long number) {
        int zeros = 0;
        for (long rest = number; rest != 0 && rest % 10 == 0; rest /= 10) {
            zeros++;
        }
        return zeros;
    }

    /**
     * The same rules in these ticks and lots; null if the price step is no whole number of ticks. A quantity step becomes its smallest
     * multiple in whole lots, so the venue accepts every quantity that the result allows.
     */
    public @Nullable FeedInstrument count(FeedInstrument instrument) {
        final Scale price = new Scale(instrument.priceExponent(), priceExponent);
        final Scale quantity = new Scale(instrument.quantityExponent(), quantityExponent);
        final long priceStep = price.exact(instrument.priceStepTicks());
        final long quantityStep = quantity.wholeStep(instrument.quantityStepLots());
        if (priceStep == Scale.NONE || quantityStep == Scale.NONE) {
            return null;
        }
        return new FeedInstrument(
                instrument.instrumentId(),
                instrument.venue(),
                instrument.kind(),
                instrument.symbol(),
                instrument.baseAsset(),
                instrument.quoteAsset(),
                priceExponent,
                quantityExponent,
                priceStep,
                quantityStep,
                quantity.up(instrument.minQuantityLots()),
                quantity.down(instrument.maxQuantityLots()),
                instrument.minNotionalUnits(),
                instrument.terms(),
                instrument.filters().scaled(price, quantity, finerStep(instrument, quantity)));
    }

    private FeedFilters.FinerStep finerStep(FeedInstrument instrument, Scale toLots) {
        final FeedFilters.MarketOrders market = instrument.filters().marketOrders();
        final long step = Math.max(instrument.quantityStepLots(), market.stepLots());
        if (toLots.exact(step) != Scale.NONE) {
            return FeedFilters.FinerStep.NONE;
        }
        final Scale toFractions =
                new Scale(instrument.quantityExponent(), quantityExponent - ExecutionReport.FRACTION_DIGITS);
        return new FeedFilters.FinerStep(
                toFractions.wholeStep(step), toFractions.up(Math.max(instrument.minQuantityLots(), market.minLots())));
    }
}
