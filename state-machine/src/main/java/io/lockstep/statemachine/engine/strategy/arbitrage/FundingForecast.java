package io.lockstep.statemachine.engine.strategy.arbitrage;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.Variable;

/** The exponential moving average of a pair's funding rate, over {@code forecastNs}. Rates are in parts per billion for an hour. */
final class FundingForecast {
    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final long PAYMENT_NS = 8 * HOUR_NS;
    /** After an outage, the first rate must not count for all the time in which no rate was known. */
    private static final long MAX_STEP_NS = 24 * HOUR_NS;
    /** With shorter steps, rounding would stop the average before it reaches the rate. */
    private static final long MIN_STEP_NS = 60_000_000_000L;

    private static final long SCALE = 1_000_000;
    private static final long NEVER = 0;

    private final StrategyContext context;
    private final Parameter forecastNs;
    private final Variable scaledAverage;
    private final Variable updatedNs;

    FundingForecast(StrategyContext context) {
        this.context = context;
        forecastNs = context.parameter("forecastNs", 0, 0, 10_000 * HOUR_NS);
        scaledAverage = context.variable(0);
        updatedNs = context.variable(NEVER);
    }

    boolean isEnabled() {
        return forecastNs.get() > 0;
    }

    long ppbPerHour() {
        return scaledAverage.get() / SCALE;
    }

    /** @param trustsFirstRate whether the average starts at the first rate; otherwise it starts at 0, and that rate counts as one payment */
    void add(long ppbPerHour, boolean trustsFirstRate) {
        final long firstStepNs = trustsFirstRate ? forecastNs.get() : PAYMENT_NS;
        final long stepNs =
                updatedNs.get() == NEVER ? firstStepNs : Math.min(context.nowNs() - updatedNs.get(), MAX_STEP_NS);
        if (updatedNs.get() == NEVER || stepNs >= MIN_STEP_NS) {
            scaledAverage.add(Money.multiplyDivide(
                    ppbPerHour * SCALE - scaledAverage.get(), Math.min(stepNs, forecastNs.get()), forecastNs.get()));
            updatedNs.set(context.nowNs());
        }
    }
}
