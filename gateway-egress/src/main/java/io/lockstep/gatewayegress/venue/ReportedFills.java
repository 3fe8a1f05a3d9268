package io.lockstep.gatewayegress.venue;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The fills of recent orders that were passed on. An order that has executed more has a fill that is late or lost.
 *
 * @param <K> identifies an order
 */
public final class ReportedFills<K> {
    private static final int REMEMBERED_ORDERS = 10_000;

    /** Lots by order and trade id, because a fill can arrive twice. */
    private final SequencedMap<K, Map<Long, BigDecimal>> fills = new LinkedHashMap<>();

    /** Returns whether the fill is new. */
    public boolean add(K order, VenueTrade trade) {
        final Map<Long, BigDecimal> ofOrder = fills.computeIfAbsent(order, _ -> new HashMap<>());
        if (fills.size() > REMEMBERED_ORDERS) {
            fills.pollFirstEntry();
        }
        return ofOrder.putIfAbsent(trade.tradeId(), trade.exactLots()) == null;
    }

    public BigDecimal lots(K order) {
        final Map<Long, BigDecimal> ofOrder = fills.get(order);
        return ofOrder == null ? BigDecimal.ZERO : ofOrder.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    public void forget(K order) {
        fills.remove(order);
    }

    public void clear() {
        fills.clear();
    }
}
