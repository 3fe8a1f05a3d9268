package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;

/** The price and timeout of a target that is traded with a limit order, and that order. The order can outlive its target. */
public final class TargetLimit {
    private static final int TICKS = 0;
    private static final int TIMEOUT_NS = 1;
    private static final int IS_EXPIRED = 2;
    private static final int ENDS_AT_MARKET = 3;
    private static final int TERMS = 4;
    private static final int ORDER_ID = 4;
    private static final int IS_LAST_ORDER = 5;
    private static final int IS_WITHDRAWN = 6;
    private static final int FIELDS = 7;

    private final long[] state;

    TargetLimit(Shard shard, StateBlocks blocks) {
        state = blocks.declare("the target's limit on shard " + shard.shardId(), FIELDS);
    }

    void set(long ticks, long timeoutNs, boolean endsAtMarket) {
        state[TICKS] = ticks;
        state[TIMEOUT_NS] = timeoutNs;
        state[IS_EXPIRED] = 0;
        state[ENDS_AT_MARKET] = endsAtMarket ? 1 : 0;
    }

    void clear() {
        for (int i = 0; i < TERMS; i++) {
            state[i] = 0;
        }
    }

    void reprice(long ticks) {
        state[TICKS] = isSet() ? ticks : 0;
    }

    /** Ends the target without a market order, once its limit order has ended. */
    void cancel() {
        state[IS_EXPIRED] = isSet() ? 1 : 0;
        state[ENDS_AT_MARKET] = 0;
    }

    void expire() {
        state[IS_EXPIRED] = 1;
    }

    public boolean isSet() {
        return state[TICKS] != 0;
    }

    /** 0 for a target at market. */
    public long ticks() {
        return state[TICKS];
    }

    long timeoutNs() {
        return state[TIMEOUT_NS];
    }

    /** When {@link #expire} is due; 0 if it is not. */
    long dueNs() {
        return isExpired() ? 0 : timeoutNs();
    }

    boolean isExpired() {
        return state[IS_EXPIRED] != 0;
    }

    boolean endsAtMarket() {
        return state[ENDS_AT_MARKET] != 0;
    }

    /** The limit order that is open, or that has ended during this input. */
    public long orderId() {
        return state[ORDER_ID];
    }

    /** @param isLast see {@link Target#setOrder} */
    void setOrder(long orderId, boolean isLast) {
        state[ORDER_ID] = orderId;
        state[IS_LAST_ORDER] = isLast ? 1 : 0;
        state[IS_WITHDRAWN] = 0;
    }

    boolean isLastOrder() {
        return state[IS_LAST_ORDER] != 0;
    }

    /** Whether the engine itself has cancelled the order. */
    boolean isWithdrawn() {
        return state[IS_WITHDRAWN] != 0;
    }

    void setWithdrawn() {
        state[IS_WITHDRAWN] = 1;
    }

    /** If this is the target's order, the target stays, and sends another order as soon as it can. */
    public void onWithdrawal(long orderId) {
        if (orderId == orderId()) {
            setWithdrawn();
        }
    }
}
