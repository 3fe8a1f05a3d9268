package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.LeverageRequest;

/** A strategy's request to manage its trades, with a value and a key. The log's schema describes both under the same name. */
public enum TradeRequest {
    CLEAR_RULES,
    MAX_POSITIONS,
    COOLDOWN,
    PROFIT_TARGET,
    PAUSE_ENTRIES,
    TRAILING_ACTIVATION,
    PARTIAL_EXIT,
    TAG,
    LEVERAGE;

    public static final long MAX_DURATION_NS = 3_660 * 86_400_000_000_000L;
    public static final long MAX_RETURN_PPM = 1_000 * Money.PPM;

    /** Whether it belongs to an entry, and is dropped with it. */
    public boolean followsSignal() {
        return this == TRAILING_ACTIVATION || this == TAG;
    }

    public boolean accepts(long value, long key) {
        return switch (this) {
            case CLEAR_RULES -> true;
            case MAX_POSITIONS, TRAILING_ACTIVATION -> isWithin(value, 0, Long.MAX_VALUE - 1);
            case COOLDOWN, PAUSE_ENTRIES -> isWithin(value, 0, MAX_DURATION_NS);
            case PROFIT_TARGET -> isWithin(value, -Money.PPM, MAX_RETURN_PPM) && isWithin(key, 0, MAX_DURATION_NS);
            case PARTIAL_EXIT -> isWithin(value, 0, Money.PPM);
            case LEVERAGE -> isWithin(value, 1, LeverageRequest.MAX_LEVERAGE) && isWithin(key, 0, 1);
            case TAG -> isWithin(key, 0, OpenTrade.TAG_WORDS - 1);
        };
    }

    private static boolean isWithin(long value, long min, long max) {
        return value >= min && value <= max;
    }

    /**
     * @param leg any leg, for a rule of the whole portfolio
     * @throws IllegalStateException below the behaviour level, or for one profit target too many
     */
    public void apply(PortfolioLeg leg, long value, long key) {
        final TradeRules rules = leg.portfolio().rules();
        rules.requireAvailable();
        switch (this) {
            case CLEAR_RULES -> rules.clear();
            case MAX_POSITIONS -> rules.setMaxPositions(value);
            case COOLDOWN -> rules.setCooldownNs(value);
            case PROFIT_TARGET -> rules.setProfitTarget(key, value);
            case PAUSE_ENTRIES -> leg.trade().pauseEntries(value);
            case TRAILING_ACTIVATION -> leg.trade().setActivationTicks(value);
            case PARTIAL_EXIT -> leg.trade().requestPartialExit(value);
            case LEVERAGE ->
                leg.portfolio().agenda().requestLeverage(leg, key == 0 ? MarginMode.CROSS : MarginMode.ISOLATED, (int)
                        value);
            case TAG -> leg.trade().setNextTag((int) key, value);
        }
        leg.markChanged();
    }
}
