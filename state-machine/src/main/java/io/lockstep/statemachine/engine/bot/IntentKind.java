package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;

/** A bot's request for one of its shards. The schema describes the values of each. */
public enum IntentKind {
    TARGET_LOTS,
    TARGET_WEIGHT,
    STOP_LOSS,
    TRAILING_STOP,
    TAKE_PROFIT,
    BUY_LIMIT,
    SELL_LIMIT,
    CANCEL,
    CANCEL_ALL,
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
    REPRICE,
    HEDGE_TARGET,
    HEDGE_FILLS,
    HEDGE_SETTING;

    private static final TradeRequest[] REQUESTS = TradeRequest.values();

    public static IntentKind of(Target.Kind kind) {
        return kind == Target.Kind.WEIGHT ? TARGET_WEIGHT : TARGET_LOTS;
    }

    public static IntentKind of(ExitKind kind) {
        return valueOf(kind.name());
    }

    public static IntentKind of(TradeRequest request) {
        return valueOf(request.name());
    }

    public static IntentKind ofLimit(Side side) {
        return side == Side.BUY ? BUY_LIMIT : SELL_LIMIT;
    }

    boolean managesTrades() {
        return compareTo(CLEAR_RULES) >= 0 && !hedges();
    }

    /** Whether its key is the shard of a second leg. */
    boolean hedges() {
        return compareTo(HEDGE_TARGET) >= 0;
    }

    /** The namesake of a kind that {@link #managesTrades}. */
    TradeRequest request() {
        return REQUESTS[ordinal() - CLEAR_RULES.ordinal()];
    }

    /** Whether it is a signal to trade, which expires. */
    boolean trades() {
        return isTarget() || this == BUY_LIMIT || this == SELL_LIMIT || this == REPRICE || this == HEDGE_TARGET;
    }

    boolean isTarget() {
        return this == TARGET_LOTS || this == TARGET_WEIGHT || this == RESIZE;
    }
}
