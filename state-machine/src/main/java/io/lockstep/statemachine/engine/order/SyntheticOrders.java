package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Shard;
import org.jspecify.annotations.Nullable;

/**
 * The synthetic orders: the open ones in the order they were opened, and the latest ended ones in the order they ended,
 * so that a late fill finds its order. Open backstops are listed only by their shards.
 */
public final class SyntheticOrders {
    /** Of {@link #highestOpenedId}: snapshots of earlier behaviour levels do not record it. */
    public static final long UNTRACKED = -1;

    private final Limits limits;
    private final OrderIndex byId = new OrderIndex();
    private final OrderList open = new OrderList();
    private final OrderList ended = new OrderList();
    private @Nullable SyntheticOrder free;
    private @Nullable SyntheticOrder inUse;
    private int backstopCount;
    private long nextOrderId = 1;
    private long highestOpenedId = UNTRACKED;
    private long firstSafeId;

    public SyntheticOrders(Limits limits) {
        this.limits = limits;
    }

    /** A number for an order that a strategy is about to propose. */
    public long newOrderId() {
        return nextOrderId++;
    }

    public boolean hasRoom(int more) {
        return open.size() + more <= limits.of(Limit.OPEN_ORDERS);
    }

    /** @return null for an order that never was, or is forgotten */
    public @Nullable SyntheticOrder find(long orderId) {
        return byId.find(orderId);
    }

    /** @return null for an order that is not open, and for a backstop */
    public @Nullable SyntheticOrder findOpen(long orderId) {
        final SyntheticOrder order = byId.find(orderId);
        return order == null || order.isEnded() || order.isBackstop() ? null : order;
    }

    /** The open order that was opened first; the others follow by {@link #after}. */
    public @Nullable SyntheticOrder firstOpen() {
        return open.first();
    }

    /** The remembered order that ended first; the others follow by {@link #after}. */
    public @Nullable SyntheticOrder firstEnded() {
        return ended.first();
    }

    public @Nullable SyntheticOrder after(SyntheticOrder order) {
        return order.next;
    }

    public int openCount() {
        return open.size();
    }

    /** The open backstops, which {@link #openCount} does not include. */
    public int backstopCount() {
        return backstopCount;
    }

    public int endedCount() {
        return ended.size();
    }

    public long nextOrderId() {
        return nextOrderId;
    }

    public void restoreNextOrderId(long orderId) {
        nextOrderId = orderId;
    }

    /** No order with a higher id was opened. Rejected proposals use up ids too, so it can be far below the next id. */
    public long highestOpenedId() {
        return highestOpenedId;
    }

    public void trackHighestOpenedId() {
        if (highestOpenedId == UNTRACKED) {
            highestOpenedId = nextOrderId - 1;
        }
    }

    /** Lower ids may also belong to orders in a lost part of the log; 0 if the log has never lost one. */
    public long firstSafeId() {
        return firstSafeId;
    }

    /** Continues with this id at the least, and treats all lower ones as used. */
    public void skipTo(long orderId) {
        nextOrderId = Math.max(nextOrderId, orderId);
        firstSafeId = nextOrderId;
        highestOpenedId = nextOrderId - 1;
    }

    public void restoreIds(long highestOpened, long firstSafe) {
        highestOpenedId = highestOpened;
        firstSafeId = firstSafe;
    }

    /** A new row, open. */
    public SyntheticOrder add(long orderId) {
        SyntheticOrder order = free;
        if (order == null) {
            order = new SyntheticOrder();
        } else {
            free = order.next;
        }
        order.orderId = orderId;
        if (highestOpenedId != UNTRACKED) {
            highestOpenedId = Math.max(highestOpenedId, orderId);
        }
        open.append(order);
        byId.add(order);
        return order;
    }

    /** A row as it was: its terms, progress and goal are restored already, its attempt too. */
    public void restored(SyntheticOrder order, Shard shard, int strategyId, long reservedLots) {
        order.shard = shard;
        order.strategyId = strategyId;
        order.reserve(reservedLots);
        shard.orders().add(order);
        shard.changeInDoubt(order.attempt.state == OrderState.IN_DOUBT ? 1 : 0);
        if (order.isBackstop()) {
            moveToBackstops(order);
        }
        if (order.isEnded()) {
            moveToEnded(order);
        } else if (!order.isBackstop()) {
            shard.countReduceOnly(order.terms.reduceOnly ? 1 : 0);
            if (order.attempt.number > 0 && !order.attempt.state.isFinal()) {
                LiveAttempts.quote(order, 1);
            }
        }
    }

    void moveToBackstops(SyntheticOrder order) {
        order.shard().orders().remove(order);
        open.remove(order);
        order.shard().backstops().open.append(order);
        backstopCount++;
    }

    /** To be called when an order has ended. */
    public void moveToEnded(SyntheticOrder order) {
        if (order.isBackstop()) {
            order.shard().backstops().open.remove(order);
            backstopCount--;
        } else {
            open.remove(order);
            order.shard().orders().remove(order);
        }
        ended.append(order);
        if (ended.size() > limits.of(Limit.ENDED_ORDERS)) {
            forget(ended.removeFirst());
        }
    }

    /** Frees an id for the lost order that also has it. Returns false if an open order uses it. */
    public boolean release(long orderId) {
        final SyntheticOrder order = byId.find(orderId);
        if (order != null && order.isEnded()) {
            ended.remove(order);
            forget(order);
        }
        return byId.find(orderId) == null;
    }

    /** Something happens to an order, and others may end by it: where it is forgotten meanwhile, its row is not used again yet. */
    void use(SyntheticOrder order) {
        inUse = order;
    }

    /** All that came of it is done. */
    void endUse() {
        final SyntheticOrder order = inUse;
        inUse = null;
        if (order != null && order.isEnded() && byId.find(order.orderId) != order) {
            free(order);
        }
    }

    private void forget(SyntheticOrder order) {
        byId.remove(order);
        if (order != inUse) {
            free(order);
        }
    }

    private void free(SyntheticOrder order) {
        order.shard = null;
        order.next = free;
        free = order;
    }
}
