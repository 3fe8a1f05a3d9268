package io.lockstep.archivetools.metrics;

import org.jspecify.annotations.Nullable;

/** A map by order id in constant memory. Ids are consecutive, so an entry is replaced after 16,384 further orders. */
public final class Latest<V> {
    private static final int SIZE = 1 << 14;

    private final long[] orderIds = new long[SIZE];
    private final @Nullable Object[] values = new @Nullable Object[SIZE];

    public void put(long orderId, V value) {
        orderIds[slot(orderId)] = orderId;
        values[slot(orderId)] = value;
    }

    @SuppressWarnings("unchecked")
    @Nullable
    public V get(long orderId) {
        return orderIds[slot(orderId)] == orderId ? (V) values[slot(orderId)] : null;
    }

    public void remove(long orderId) {
        if (orderIds[slot(orderId)] == orderId) {
            values[slot(orderId)] = null;
        }
    }

    public V getOrDefault(long orderId, V absent) {
        final V value = get(orderId);
        return value == null ? absent : value;
    }

    private static int slot(long orderId) {
        return (int) orderId & (SIZE - 1);
    }
}
