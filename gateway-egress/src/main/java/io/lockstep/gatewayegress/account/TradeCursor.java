package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.statemachine.engine.SeenIds;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** How far a shard's fills have been read under the current lease, and which of the later ones were already reported. */
final class TradeCursor {
    private static final int REMEMBERED = 100_000;

    /** A history that is read by time is taken as complete up to this long ago, so that an idle shard needs one request. */
    private static final long SETTLED_NS = TimeUnit.HOURS.toNanos(1);

    /** The cursor of each reported fill that a read may return again, by trade id. */
    private final SequencedMap<Long, Long> reported = new LinkedHashMap<>();

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long cursor;
    private long start;
    private long firstFillNs = Long.MAX_VALUE;
    private long completeNs;
    private boolean wasRead;

    TradeCursor(long cursor) {
        this.cursor = cursor;
        start = cursor;
    }

    void skipTo(long timeNs, VenueShard shard) {
        onRead(timeNs, shard, List.of());
        start = cursor;
    }

    boolean hasReported() {
        return firstFillNs != Long.MAX_VALUE;
    }

    /** Whether the reads began before this time. */
    boolean startsBefore(long timeNs, VenueShard shard) {
        return start == 0 || (shard.hasTextIds() ? start : firstFillNs) < timeNs;
    }

    /** Where the next read starts. */
    long next() {
        return cursor + 1;
    }

    /** All fills before this time are reported; 0 if that is unknown. */
    long completeNs(VenueShard shard) {
        return shard.hasTextIds() ? cursor : completeNs;
    }

    /** Whether a read has reached its last page. */
    boolean wasRead() {
        return wasRead;
    }

    void onLastPage() {
        wasRead = true;
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
    }

    void afterFirstRead(Runnable action) {
        if (wasRead) {
            action.run();
        } else {
            waiting.add(action);
        }
    }

    /** Reads can overlap, so a response may contain fills that the cursor has passed meanwhile. */
    boolean isReported(VenueTrade trade) {
        return isPassed(trade.cursor()) || reported.containsKey(trade.tradeId());
    }

    void onReported(VenueTrade trade) {
        if (trade.tradeId() > 0) {
            firstFillNs = Math.min(firstFillNs, trade.venueTimeNs());
        }
        reported.put(trade.tradeId(), trade.cursor());
        if (reported.size() > REMEMBERED) {
            reported.pollFirstEntry();
        }
    }

    /** All fills of a response are reported. */
    void onRead(long requestedNs, VenueShard shard, List<VenueTrade> trades) {
        final long latest = trades.stream().mapToLong(VenueTrade::cursor).max().orElse(0);
        cursor = Math.max(
                cursor, shard.hasTextIds() ? Math.max(latest - SeenIds.OVERLAP_NS, requestedNs - SETTLED_NS) : latest);
        completeNs = Math.max(completeNs, requestedNs - SETTLED_NS);
        reported.values().removeIf(this::isPassed);
    }

    /** A venue lists fills with negative ids in every response. */
    private boolean isPassed(long other) {
        return other > 0 && other <= cursor;
    }
}
