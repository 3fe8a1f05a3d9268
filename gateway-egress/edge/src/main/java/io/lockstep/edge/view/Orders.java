package io.lockstep.edge.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All open orders, and the latest that ended. Written by the observer's thread, read by all. */
public final class Orders {
    private static final int ENDED = 5_000;

    private final TreeMap<Long, OrderLife> byId = new TreeMap<>();
    private final Set<Long> ended = new LinkedHashSet<>();

    synchronized OrderLife life(long orderId, long nowNs) {
        return byId.computeIfAbsent(orderId, id -> new OrderLife(nowNs));
    }

    /** It was described anew. */
    synchronized void onChanged(long orderId, OrderLife life) {
        if (!life.isOpen() && ended.add(orderId) && ended.size() > ENDED) {
            final Long oldest = ended.iterator().next();
            ended.remove(oldest);
            byId.remove(oldest);
        }
    }

    synchronized void forget() {
        byId.clear();
        ended.clear();
    }

    /** As JSON; null for one that never was, or is forgotten. */
    public synchronized byte @Nullable [] find(long orderId) {
        final OrderLife life = byId.get(orderId);
        return life == null || !life.isDescribed() ? null : life.data();
    }

    /**
     * The newest first, each as JSON.
     *
     * @param before only older ones than this
     * @param isOpen null is all
     * @param filter tests an order's JSON
     */
    public synchronized Map<Long, byte[]> list(
            long before, @Nullable Boolean isOpen, Predicate<byte[]> filter, int most) {
        final Map<Long, byte[]> found = new LinkedHashMap<>();
        for (final Map.Entry<Long, OrderLife> each :
                byId.headMap(before, false).descendingMap().entrySet()) {
            final OrderLife life = each.getValue();
            final byte[] order = life.isDescribed() && (isOpen == null || life.isOpen() == isOpen) ? life.data() : null;
            if (order != null && filter.test(order)) {
                found.put(each.getKey(), order);
                if (found.size() == most) {
                    break;
                }
            }
        }
        return found;
    }

    /** What a screen begins with: all open orders and the latest that ended, the oldest first. */
    public synchronized List<byte[]> snapshot(int latestEnded) {
        final List<byte[]> all = new ArrayList<>();
        int endedLeft = latestEnded;
        for (final OrderLife life : byId.descendingMap().values()) {
            if (life.isDescribed() && (life.isOpen() || endedLeft-- > 0)) {
                all.add(life.data());
            }
        }
        return all.reversed();
    }
}
