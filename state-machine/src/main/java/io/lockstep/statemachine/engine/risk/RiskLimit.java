package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;

/**
 * What can be limited in a scope. The first eight a shard must have, and they are set together: without them it may do
 * nothing. The others, and the rate of attempts, any scope may have; without a value they do not limit.
 */
public enum RiskLimit {
    MAX_ORDER_LOTS(false, "largest quantity of an order"),
    MAX_ORDER_NOTIONAL_UNITS(
            false, "largest value of an order that does not only reduce a position, in the quote asset"),
    PRICE_COLLAR_PPM(false, "how much worse than the middle of the market a price may be"),
    MAX_POSITION_LOTS(false, "largest position, long or short, including open orders"),
    ORDERS_PER_WINDOW(false, "most orders sent in a time window"),
    WINDOW_NS(true, "length of the time window"),
    STALE_AFTER_NS(false, "orders are refused if the market data is older"),
    PLACE_WITHIN_NS(false, "an order must reach the venue within this time"),
    GROSS_EXPOSURE_UNITS(false, "sum of all positions, including open orders"),
    NET_EXPOSURE_UNITS(false, "long less short positions, including open orders"),
    OPEN_ORDERS(false, "most open orders"),
    CANCELS_PER_WINDOW(false, "most cancels in a time window"),
    EXECUTIONS_PER_WINDOW(false, "most fills in a time window; more halt trading"),
    DUPLICATE_WINDOW_NS(true, "an equal order within this time is refused"),
    DAILY_LOSS_UNITS(false, "loss since midnight UTC; more halts trading"),
    DRAWDOWN_UNITS(false, "loss since the highest profit; more halts trading"),
    MARGIN_USE_PPM(false, "initial margin of positions and orders, as part of the equity"),
    LIQUIDATION_DISTANCE_PPM(true, "least distance to the liquidation price after an order, as part of the mark price"),
    FUNDS_UNITS(false, "allocated funds: most gross exposure divided by leverage"),
    DIFFERENCE_UNITS(false, "accounts only: tolerance of the settlement asset; for other assets at most 0.00001"),
    BUDGET_LIFETIME_NS(
            false, "whole cell only: new risk needs a budget from the firm's risk service, which lasts this long"),
    CLOSE_ON_LOSS(true, "1: a loss limit of the same scope also closes its positions; 0: it does not"),
    BACKSTOP_PPM(
            false, "each stop also has a stop-market order at the venue, this far beyond it; above 0 and at most 50%"),
    BACKSTOP_OWNERS(false, "most owners with backstops on one derivative position; at least 1"),
    SINGLE_OPERATOR(false, "whole cell only; 1: a confirmation replaces four-eyes approval; 0: it does not"),
    RESUME_NEXT_DAY(false, "whole cell only; 1: every halt by a daily loss limit ends at midnight UTC; 0: it does not"),
    MAX_LEVERAGE(false, "highest leverage that may be requested at the venue, or used for an entry"),
    RESTING_ENTRIES(
            false,
            "whole cell only; 1: a target's limit entry rests at the venue even with backstops on; 0: it waits in the engine");

    /** In place of a value: no limit. */
    public static final long NONE = -1;

    /** Far from where sums of two of them overflow. */
    public static final long MOST = 1L << 60;

    /** What a window can count. */
    private static final long MOST_COUNTED = 10_000;

    private final boolean isTighterWhenGreater;
    private final String meaning;

    RiskLimit(boolean isTighterWhenGreater, String meaning) {
        this.isTighterWhenGreater = isTighterWhenGreater;
        this.meaning = meaning;
    }

    /** One line for people. */
    public String meaning() {
        return meaning;
    }

    /** Whether it can be set by itself on a scope; what a shard must have is set together. */
    boolean isSetAloneOn(Scope scope) {
        if (ordinal() > PLACE_WITHIN_NS.ordinal()) {
            return true;
        }
        return scope != Scope.SHARD && (this == ORDERS_PER_WINDOW || this == WINDOW_NS);
    }

    /** Whether it is a switch of the whole cell that relaxes a rule. Unlike a limit, it is strictest while unset. */
    public boolean isPermission() {
        return this == SINGLE_OPERATOR || this == RESUME_NEXT_DAY || this == RESTING_ENTRIES;
    }

    /** Whether a value makes sense. */
    public boolean permits(long value) {
        if (this == BACKSTOP_PPM) {
            return value == NONE || (value > 0 && value <= Money.PPM / 2);
        }
        if (this == BACKSTOP_OWNERS) {
            return value == NONE || (value > 0 && value <= MOST_COUNTED);
        }
        if (this == CLOSE_ON_LOSS || isPermission()) {
            return value >= NONE && value <= 1;
        }
        final boolean isCounted =
                this == ORDERS_PER_WINDOW || this == CANCELS_PER_WINDOW || this == EXECUTIONS_PER_WINDOW;
        return value == NONE || (value >= 0 && value <= (isCounted ? MOST_COUNTED : MOST));
    }

    /** Whether a new value lets more pass than an old one; where there was none, anything is tighter. */
    boolean isLooser(long oldValue, long newValue) {
        if (oldValue == NONE || oldValue == newValue) {
            return false;
        }
        return newValue == NONE || (isTighterWhenGreater ? newValue < oldValue : newValue > oldValue);
    }

    /** The tightest value that any of these scopes has; {@link #NONE} if none has the limit. */
    public long tightestOf(RiskScope[] scopes) {
        long tightest = NONE;
        for (RiskScope scope : scopes) {
            final long value = scope.limits().of(this);
            tightest = isLooser(tightest, value) ? tightest : value;
        }
        return tightest;
    }
}
