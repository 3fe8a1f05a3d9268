package io.lockstep.edge.view;

import io.lockstep.edge.model.Order;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All open orders and the latest ended ones. The observer's thread writes it, and any thread may read it. */
public final class Orders {
    private static final int MAX_ENDED = 5_000;

    private final TreeMap<Long, OrderTracker> byId = new TreeMap<>();
    private final Set<Long> ended = new LinkedHashSet<>();
    private final Set<Long> unsaved = new HashSet<>();

    synchronized OrderTracker tracker(long orderId, long nowNs) {
        unsaved.add(orderId);
        return byId.computeIfAbsent(orderId, id -> new OrderTracker(nowNs));
    }

    synchronized void onChanged(long orderId, OrderTracker tracker) {
        if (!tracker.isOpen() && ended.add(orderId) && ended.size() > MAX_ENDED) {
            final Long oldest = ended.iterator().next();
            ended.remove(oldest);
            byId.remove(oldest);
            unsaved.remove(oldest);
        }
    }

    synchronized void clear() {
        byId.clear();
        ended.clear();
        unsaved.clear();
    }

    synchronized void save(HistoryStore store) {
        if (!unsaved.isEmpty()) {
            final Table<OrderTracker> table = table(store);
            unsaved.forEach(id -> table.put(id, Objects.requireNonNull(byId.get(id))));
            table.retain(byId::containsKey);
            unsaved.clear();
        }
        store.write("ended-orders", ended);
    }

    synchronized void restore(HistoryStore store) {
        final Table<OrderTracker> table = table(store);
        final Map<Long, OrderTracker> stored = table.keys().stream().collect(Collectors.toMap(id -> id, table::get));
        final Long[] storedEnded = store.read("ended-orders", Long[].class);
        clear();
        byId.putAll(stored);
        ended.addAll(List.of(storedEnded));
    }

    private static Table<OrderTracker> table(HistoryStore store) {
        return store.<OrderTracker.Row>table("order-trackers", OrderTracker.Row.class)
                .as(OrderTracker::new, OrderTracker::row);
    }

    /** Whether ended orders may have been dropped. */
    public synchronized boolean hasDropped() {
        return ended.size() == MAX_ENDED;
    }

    /** Null for an order that never existed or is no longer retained. */
    public synchronized @Nullable Order find(long orderId) {
        final OrderTracker tracker = byId.get(orderId);
        return tracker == null ? null : tracker.order();
    }

    /**
     * Matching orders, newest first.
     *
     * @param before only orders with a lower ID
     * @param isOpen null selects both open and ended orders
     */
    public synchronized List<Order> list(long before, @Nullable Boolean isOpen, Predicate<Order> filter, int max) {
        return byId.headMap(before, false).descendingMap().values().stream()
                .filter(tracker -> isOpen == null || tracker.isOpen() == isOpen)
                .map(OrderTracker::order)
                .filter(order -> order != null && filter.test(order))
                .limit(max)
                .toList();
    }

    /** All open orders and the latest ended ones, oldest first. */
    public synchronized List<Order> snapshot(int maxEnded) {
        final List<Order> all = new ArrayList<>();
        int endedLeft = maxEnded;
        for (final OrderTracker tracker : byId.descendingMap().values()) {
            final Order order = tracker.order();
            if (order != null && (tracker.isOpen() || endedLeft-- > 0)) {
                all.add(order);
            }
        }
        return all.reversed();
    }
}
