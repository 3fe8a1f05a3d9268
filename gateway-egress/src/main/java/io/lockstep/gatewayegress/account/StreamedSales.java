package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Holds streamed spot sales outside the cell until a later read of the bookings has ended, because the deposit of
 * their coins may be unreported. Other fills overtake them.
 */
final class StreamedSales {
    /** The coins may be a position's, and its stop then stays in place for this long. */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(10);

    /** A series of sales shares the reads, whose rate limit is low. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private record Sale(long receivedNs, AttemptId id, VenueShard shard, VenueTrade trade) {}

    private final TradeReader.Deposits deposits;
    private final TradeReader.Sink sink;
    private final Queue<Sale> waiting = new ArrayDeque<>();
    private long nextReadNs;

    StreamedSales(TradeReader.Deposits deposits, TradeReader.Sink sink) {
        this.deposits = deposits;
        this.sink = sink;
    }

    void add(long nowNs, AttemptId id, VenueShard shard, VenueTrade trade) {
        waiting.add(new Sale(nowNs, id, shard, trade));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** A new lease reads all fills again. */
    void onLease() {
        waiting.clear();
    }

    /** @param mayRead false during a takeover, whose own read of the bookings would fail beside another one */
    void poll(long nowNs, boolean mayRead) {
        while (!waiting.isEmpty() && nowNs - waiting.element().receivedNs >= MAX_WAIT_NS) {
            reportOldest();
        }
        if (mayRead && nowNs >= nextReadNs && hasSaleBefore(nowNs)) {
            nextReadNs = nowNs + PAUSE_NS;
            reportUntil(nowNs);
        }
    }

    /** Reports the sales received before this time, once a read of the bookings that began no earlier has ended. */
    void reportUntil(long readNs) {
        while (hasSaleBefore(readNs)) {
            final Sale sale = waiting.element();
            if (!deposits.reportBefore(readNs, sale.shard, sale.trade, () -> reportUntil(readNs))) {
                return;
            }
            reportOldest();
        }
    }

    private boolean hasSaleBefore(long timeNs) {
        return !waiting.isEmpty() && waiting.element().receivedNs < timeNs;
    }

    private void reportOldest() {
        final Sale sale = waiting.remove();
        sink.onTrade(sale.id, sale.trade);
    }
}
