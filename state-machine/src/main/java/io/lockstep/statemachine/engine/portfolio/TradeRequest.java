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
    LEVERAGE,
    RESIZE,
    LIMIT_OR_CANCEL,
    LIMIT_OR_MARKET,
    REPRICE;

    public static final long MAX_DURATION_NS = 3_660 * 86_400_000_000_000L;
    public static final long MAX_RETURN_PPM = 1_000 * Money.PPM;

    /** In place of the price of {@link #REPRICE}. A bot's own quotes are as old as the event that it decides. */
    public static final long BEST_BID = -1;

    public static final long BEST_ASK = -2;

    private static final long MAX_TICKS = 1_000_000_000_000_000_000L;

    /** Whether it belongs to an entry, and is dropped with it. */
    public boolean followsSignal() {
        return this == TRAILING_ACTIVATION || this == TAG || this == LIMIT_OR_CANCEL || this == LIMIT_OR_MARKET;
    }

    /** Whether it needs {@link TradeRules#canAdjustTrades}. */
    public boolean adjustsTrade() {
        return compareTo(RESIZE) >= 0;
    }

    public boolean accepts(long value, long key) {
        return switch (this) {
            case CLEAR_RULES, RESIZE -> true;
            case MAX_POSITIONS, TRAILING_ACTIVATION -> isWithin(value, 0, Long.MAX_VALUE - 1);
            case COOLDOWN, PAUSE_ENTRIES -> isWithin(value, 0, MAX_DURATION_NS);
            case PROFIT_TARGET -> isWithin(value, -Money.PPM, MAX_RETURN_PPM) && isWithin(key, 0, MAX_DURATION_NS);
            case PARTIAL_EXIT -> isWithin(value, 0, Money.PPM);
            case LEVERAGE -> isWithin(value, 1, LeverageRequest.MAX_LEVERAGE) && isWithin(key, 0, 1);
            case TAG -> isWithin(key, 0, OpenTrade.TAG_WORDS - 1);
            case LIMIT_OR_CANCEL, LIMIT_OR_MARKET -> isWithin(value, 1, MAX_TICKS) && isWithin(key, 1, MAX_DURATION_NS);
            case REPRICE -> isWithin(value, 1, MAX_TICKS) || value == BEST_BID || value == BEST_ASK;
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
        if (adjustsTrade()) {
            rules.requireAdjustable();
        }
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
            case RESIZE -> leg.trade().requestResize(value);
            case LIMIT_OR_CANCEL, LIMIT_OR_MARKET -> leg.trade().requestLimit(value, key, this == LIMIT_OR_MARKET);
            case REPRICE -> leg.target().limit().reprice(ticks(leg, value));
        }
        leg.markChanged();
    }

    /** Without a quote, the price stays. */
    private static long ticks(PortfolioLeg leg, long price) {
        final long ticks = price > 0 ? price : OrderSizes.touchTicks(leg.shard(), price == BEST_ASK ? 1 : -1);
        return ticks > 0 ? ticks : leg.target().limit().ticks();
    }
}
