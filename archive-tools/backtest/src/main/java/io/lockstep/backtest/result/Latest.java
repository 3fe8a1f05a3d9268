package io.lockstep.backtest.result;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map by order id that keeps only the latest 10,000 orders. */
final class Latest<V> extends LinkedHashMap<Long, V> {
    private static final long serialVersionUID = 1;
    private static final int MAX_SIZE = 10_000;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Long, V> eldest) {
        return size() > MAX_SIZE;
    }
}
