package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** The position that a strategy wants on one leg, and the progress toward it. */
public final class Target {
    /** What the value of a target means. Snapshots store the ordinal. */
    public enum Kind {
        NONE,
        LOTS,
        /** Parts per billion of equity, until the rebalancer has converted them. */
        WEIGHT,
        /** Lots that came from a weight, so that a spot purchase may be reduced to the available cash. */
        WEIGHTED_LOTS,
        /** Lots that remain after an operator's close. This target only reduces the position, and also does so in a kill. */
        KEPT_LOTS
    }

    /** Why the position must be closed before any target is worked on. Snapshots store the ordinal. */
    public enum CloseOut {
        NONE,
        EXIT_TRIGGERED,
        OPERATOR
    }

    /** An older signal is not worth a new position. */
    private static final long INCREASE_WITHIN_NS = 60_000_000_000L;

    private static final Kind[] KINDS = Kind.values();
    private static final CloseOut[] CLOSE_OUTS = CloseOut.values();

    private static final int KIND = 0;
    private static final int VALUE = 1;
    private static final int DEADLINE_NS = 2;
    private static final int FIRST_ORDER_ID = 3;
    private static final int CANCEL_BELOW_ID = 4;
    private static final int ORDER_ID = 5;
    private static final int IS_LAST_ORDER = 6;
    private static final int RETRY_NS = 7;
    private static final int FAILURES = 8;
    private static final int CLOSE_OUT = 9;
    private static final int FIELDS = 10;

    private final long[] state;
    private final TargetLimit limit;

    Target(Shard shard, StateBlocks blocks, TargetLimit limit) {
        this.limit = limit;
        state = blocks.declare("the target on shard " + shard.shardId(), FIELDS);
    }

    void set(Kind kind, long value, long nowNs, long nextOrderId) {
        state[KIND] = kind.ordinal();
        state[VALUE] = value;
        state[DEADLINE_NS] = nowNs + INCREASE_WITHIN_NS;
        state[FIRST_ORDER_ID] = nextOrderId;
        cancelBelow(nextOrderId);
        limit.clear();
    }

    /** Whether the strategy has set it at this time, so that a limit which follows belongs to it. */
    boolean isNew(long nowNs) {
        return isPending() && !isManual() && state[DEADLINE_NS] == nowNs + INCREASE_WITHIN_NS;
    }

    /** The minute of an increase counts from the timeout, so that none is sent long after it, following an outage. */
    void continueAtMarket() {
        state[DEADLINE_NS] = limit.timeoutNs() + INCREASE_WITHIN_NS;
        limit.clear();
    }

    public TargetLimit limit() {
        return limit;
    }

    void convertWeight(long lots) {
        state[KIND] = Kind.WEIGHTED_LOTS.ordinal();
        state[VALUE] = lots;
    }

    public void drop() {
        state[KIND] = Kind.NONE.ordinal();
        state[VALUE] = 0;
        limit.clear();
    }

    public Kind kind() {
        return KINDS[(int) state[KIND]];
    }

    public boolean isManual() {
        return kind() == Kind.KEPT_LOTS;
    }

    public boolean isPending() {
        return state[KIND] != 0;
    }

    /** 0 if there is no target. */
    public long value() {
        return state[VALUE];
    }

    boolean isExpired(long nowNs) {
        return nowNs > state[DEADLINE_NS] && !limit.isSet();
    }

    /** Whether an order was sent for the current target, and not for one that has been replaced. */
    boolean owns(long orderId) {
        return orderId >= state[FIRST_ORDER_ID];
    }

    /** The lowest id among the orders that count as one with this order. */
    long firstIdOf(SyntheticOrder order) {
        final long id = order.orderId();
        return (id == orderId() || id == limit.orderId()) && owns(id) ? state[FIRST_ORDER_ID] : id;
    }

    void cancelBelow(long orderId) {
        state[CANCEL_BELOW_ID] = orderId;
    }

    /** Whether a limit order is to be cancelled. */
    boolean supersedes(SyntheticOrder order) {
        if (order.hedgeRole() != HedgeRole.NONE) { // the engine's orders give way only to a trade of this leg
            return order.orderId() < state[CANCEL_BELOW_ID] && (isPending() || isClosingOut());
        }
        final boolean isOwn = order.orderId() == limit.orderId() && owns(order.orderId()) && limit.isSet();
        return (order.orderId() < state[CANCEL_BELOW_ID] && !isOwn) || isClosingOut();
    }

    /** The market order that is open, or that has ended during this input. */
    public long orderId() {
        return state[ORDER_ID];
    }

    /** @param isLast whether its fill completes the target, even if a fee leaves the position slightly short of it */
    void setOrder(long orderId, boolean isLast) {
        state[ORDER_ID] = orderId;
        state[IS_LAST_ORDER] = isLast ? 1 : 0;
    }

    public boolean isLastOrder() {
        return state[IS_LAST_ORDER] != 0;
    }

    /** No market order is proposed before this time; 0 if none waits. While a reduction is open, the time at which it is overdue. */
    long retryNs() {
        return state[RETRY_NS];
    }

    public void setRetryNs(long timeNs) {
        state[RETRY_NS] = timeNs;
    }

    /** Consecutive orders that were rejected or ended unfilled. */
    long failures() {
        return state[FAILURES];
    }

    public void setFailures(long count) {
        state[FAILURES] = count;
    }

    public CloseOut closeOut() {
        return CLOSE_OUTS[(int) state[CLOSE_OUT]];
    }

    public boolean isClosingOut() {
        return state[CLOSE_OUT] != 0;
    }

    public void setCloseOut(CloseOut cause) {
        state[CLOSE_OUT] = cause.ordinal();
    }

    /** Whether an exit command or a loss limit is closing the position. */
    public boolean isForcedOut() {
        return closeOut() == CloseOut.OPERATOR;
    }
}
