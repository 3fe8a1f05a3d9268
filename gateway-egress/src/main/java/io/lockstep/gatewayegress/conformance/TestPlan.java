package io.lockstep.gatewayegress.conformance;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Everything that determines a conformance run, apart from the venue's responses.
 *
 * @param cell the number in the client order ids. No cell may use it, because that cell would conclude that its log has lost orders
 * @param lots the size of each order
 */
public record TestPlan(
        VenueShard shard,
        int cell,
        long lastTicks,
        long priceStepTicks,
        long lots,
        long stepLots,
        boolean isTestnet,
        long startNs) {
    /** Most venues reject prices that are 5% away. */
    static final int AWAY_PERCENT = 4;

    private static final BigDecimal LOWEST_PRICE = new BigDecimal("0.94");
    private static final BigDecimal HIGHEST_PRICE = new BigDecimal("1.06");
    private static final int UNIT_DECIMALS = 8;
    private static final int LOTS_PER_FEE_LOT = 100;

    /** Uses the smallest size that is valid at all its prices, and that can still be sold after a fee in the base asset. */
    public static TestPlan of(
            VenueShard shard, int cell, FeedInstrument rules, long lastTicks, boolean isTestnet, long startNs) {
        final long byValue = lotsWorth(BigDecimal.valueOf(rules.minNotionalUnits(), UNIT_DECIMALS), rules, lastTicks);
        final long step = Math.max(
                rules.quantityStepLots(), rules.filters().marketOrders().stepLots());
        final long least = Math.max(
                byValue,
                Math.max(rules.minQuantityLots(), rules.filters().marketOrders().minLots()));
        final long steps = Math.ceilDiv(least, step);
        return new TestPlan(
                shard,
                cell,
                lastTicks,
                rules.priceStepTicks(),
                (steps + (shard.isSpot() ? Math.ceilDiv(steps, LOTS_PER_FEE_LOT) : 0)) * step,
                step,
                isTestnet,
                startNs);
    }

    /** The same with orders of at least this value, in the quote asset. */
    public TestPlan worthAtLeast(BigDecimal value, FeedInstrument rules) {
        final long least = Math.ceilDiv(lotsWorth(value, rules, lastTicks), stepLots) * stepLots;
        return new TestPlan(
                shard, cell, lastTicks, priceStepTicks, Math.max(lots, least), stepLots, isTestnet, startNs);
    }

    private static long lotsWorth(BigDecimal value, FeedInstrument rules, long ticks) {
        return value.divide(lotValue(rules, ticks).multiply(LOWEST_PRICE), 0, RoundingMode.CEILING)
                .longValueExact();
    }

    private static BigDecimal lotValue(FeedInstrument rules, long ticks) {
        final BigDecimal size =
                BigDecimal.valueOf(rules.terms().contractUnits(), UNIT_DECIMALS - rules.quantityExponent());
        final boolean isInverse =
                rules.kind() == InstrumentKind.INVERSE_PERPETUAL || rules.kind() == InstrumentKind.INVERSE_FUTURE;
        return isInverse ? size : size.multiply(BigDecimal.valueOf(ticks, -rules.priceExponent()));
    }

    /** The most that is at stake, in the quote asset: a position and one resting order. */
    public BigDecimal amount(FeedInstrument rules) {
        return lotValue(rules, lastTicks)
                .multiply(HIGHEST_PRICE)
                .multiply(BigDecimal.valueOf(2 * lots))
                .round(new MathContext(3, RoundingMode.UP));
    }

    /** 1 if the test's position is long, -1 if it is short. */
    int direction() {
        return shard.positionSide() == PositionSide.SHORT ? -1 : 1;
    }

    /** A valid price on the losing side of the position. */
    long awayTicks(int percent) {
        return (lastTicks - direction() * (lastTicks * percent / 100)) / priceStepTicks * priceStepTicks;
    }
}
