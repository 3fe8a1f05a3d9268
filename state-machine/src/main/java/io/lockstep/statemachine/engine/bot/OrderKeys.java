package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** Maps the keys of a bot's open limit orders to their order ids. */
public final class OrderKeys {
    static final long NO_KEY = 0;

    private static final int CAPACITY = 1_000;

    private final long[] size;
    private final long[] keys;
    private final long[] orderIds;

    /** A held order is reported as ended and then as rejected, within one input. These are not part of the state. */
    private long lastRemovedOrderId;

    private long lastRemovedKey;

    public OrderKeys(StateBlocks blocks) {
        size = blocks.declare("the number of the bot's limit orders", 1);
        keys = blocks.declare("the keys of the bot's limit orders", CAPACITY);
        orderIds = blocks.declare("the ids of the bot's limit orders", CAPACITY);
    }

    boolean isFull() {
        return size[0] == CAPACITY;
    }

    void add(long key, long orderId) {
        keys[(int) size[0]] = key;
        orderIds[(int) size[0]] = orderId;
        size[0]++;
    }

    public long keyOf(long orderId) {
        final int at = indexOf(orderIds, orderId);
        if (at < 0) {
            return orderId == lastRemovedOrderId ? lastRemovedKey : NO_KEY;
        }
        return keys[at];
    }

    /** {@link SyntheticOrder#NONE} if no open order has this key. */
    long orderIdOf(long key) {
        final int at = indexOf(keys, key);
        return at < 0 ? SyntheticOrder.NONE : orderIds[at];
    }

    private int indexOf(long[] column, long value) {
        for (int i = 0; i < size[0]; i++) {
            if (column[i] == value) {
                return i;
            }
        }
        return -1;
    }

    public void remove(long orderId) {
        final int at = indexOf(orderIds, orderId);
        if (at >= 0) {
            lastRemovedOrderId = orderId;
            lastRemovedKey = keys[at];
            size[0]--;
            keys[at] = keys[(int) size[0]];
            orderIds[at] = orderIds[(int) size[0]];
        }
    }

    /** Removes the orders that ended while the strategy received no events. */
    public void removeEnded(StrategyContext context) {
        for (int i = (int) size[0] - 1; i >= 0; i--) {
            if (context.openOrder(orderIds[i]) == null) {
                remove(orderIds[i]);
            }
        }
    }
}
