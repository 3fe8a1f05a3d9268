package io.lockstep.backtest.data;

import io.lockstep.codecs.log.Side;
import java.util.Map;
import java.util.TreeMap;

/** The best bid and ask of a book, for files that have nothing but its updates. */
final class DepthTop {
    private final TreeMap<Long, Long> bids = new TreeMap<>();
    private final TreeMap<Long, Long> asks = new TreeMap<>();

    void clear() {
        bids.clear();
        asks.clear();
    }

    /** What it crosses is gone: files often begin in the middle, and never say that an old level was removed. */
    void level(Side side, long ticks, long lots) {
        final TreeMap<Long, Long> ours = side == Side.BUY ? bids : asks;
        if (lots == 0) {
            ours.remove(ticks);
            return;
        }
        ours.put(ticks, lots);
        if (side == Side.BUY) {
            asks.headMap(ticks, true).clear();
        } else {
            bids.tailMap(ticks, true).clear();
        }
    }

    boolean isKnown() {
        return !bids.isEmpty() && !asks.isEmpty();
    }

    /** Price and quantity. */
    Map.Entry<Long, Long> bid() {
        return bids.lastEntry();
    }

    /** As {@link #bid()}. */
    Map.Entry<Long, Long> ask() {
        return asks.firstEntry();
    }
}
