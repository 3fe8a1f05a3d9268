package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import java.math.BigDecimal;
import java.util.SplittableRandom;

/** Values of risk limits that a position world reaches. A new limit does not compile until it has a range here. */
final class RandomLimits {
    static final long USDT = 100_000_000;

    private final SplittableRandom random;

    RandomLimits(SplittableRandom random) {
        this.random = random;
    }

    long value(RiskLimit limit) {
        return switch (limit) {
            case BACKSTOP_PPM -> random.nextLong(500, 10_000);
            case BACKSTOP_OWNERS -> random.nextInt(1, 4);
            case MAX_LEVERAGE -> random.nextInt(1, 50);
            case CLOSE_ON_LOSS, SINGLE_OPERATOR, RESUME_NEXT_DAY, RESTING_ENTRIES -> random.nextInt(2);
            case MAX_ORDER_LOTS, MAX_POSITION_LOTS -> random.nextLong(200, 2_000);
            case MAX_ORDER_NOTIONAL_UNITS, GROSS_EXPOSURE_UNITS, NET_EXPOSURE_UNITS, FUNDS_UNITS ->
                random.nextLong(20, 1_000) * USDT;
            case PRICE_COLLAR_PPM -> random.nextLong(1, 20_000);
            case ORDERS_PER_WINDOW, OPEN_ORDERS, CANCELS_PER_WINDOW, EXECUTIONS_PER_WINDOW -> random.nextLong(1, 8);
            case WINDOW_NS, DUPLICATE_WINDOW_NS, PLACE_WITHIN_NS -> random.nextLong(1, 4) * VirtualTime.SECOND;
            case STALE_AFTER_NS, BUDGET_LIFETIME_NS -> random.nextLong(3, 10) * VirtualTime.SECOND;
            case DAILY_LOSS_UNITS, DRAWDOWN_UNITS, DIFFERENCE_UNITS -> random.nextLong(1, 3 * USDT);
            case MARGIN_USE_PPM, LIQUIDATION_DISTANCE_PPM -> random.nextLong(1_000, 500_000);
            case NULL_VAL, SBE_UNKNOWN -> 0;
        };
    }

    /** A value with its unit, as users write it. */
    String text(RiskLimit limit) {
        final long value = value(limit);
        return switch (limit.name().substring(limit.name().lastIndexOf('_') + 1)) {
            case "LOTS" -> TradedWorld.quantity(value);
            case "UNITS" -> BigDecimal.valueOf(value, 8).toPlainString();
            case "PPM" -> BigDecimal.valueOf(value, 4).toPlainString() + "%";
            case "NS" -> value / VirtualTime.MS + "ms";
            default -> Long.toString(value);
        };
    }

    void fill(RiskLimitsSetEncoder message) {
        message.maxOrderLots(value(RiskLimit.MAX_ORDER_LOTS))
                .maxOrderNotionalUnits(value(RiskLimit.MAX_ORDER_NOTIONAL_UNITS))
                .priceCollarPpm(value(RiskLimit.PRICE_COLLAR_PPM))
                .maxPositionLots(value(RiskLimit.MAX_POSITION_LOTS))
                .maxOrdersPerWindow(value(RiskLimit.ORDERS_PER_WINDOW))
                .windowNs(value(RiskLimit.WINDOW_NS))
                .staleAfterNs(value(RiskLimit.STALE_AFTER_NS))
                .placeWithinNs(value(RiskLimit.PLACE_WITHIN_NS));
    }
}
