package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Ends attempts that the venue shrank. Binance and OKX reduce the quantity of a reduce-only order to the position, and report it
 * as FILLED when that smaller quantity has traded. The fills alone would leave the rest open in the engine forever.
 */
final class ShrunkOrders {
    private static final long UNKNOWN_LOTS = -1;

    private final ReportWriter reports;
    private final Map<Integer, VenueShard> shards;
    private final Consumer<AttemptId> free;
    private final Map<AttemptId, Long> orderedLots = new HashMap<>();

    /** @param free releases the funds that are reserved for the rest of a shrunk order */
    ShrunkOrders(ReportWriter reports, Map<Integer, VenueShard> shards, Consumer<AttemptId> free) {
        this.reports = reports;
        this.shards = shards;
        this.free = free;
    }

    void onSent(AttemptId id, long quantityLots) {
        orderedLots.put(id, quantityLots);
    }

    /** The attempt was sent under an earlier lease, so only the engine knows its quantity. */
    void onInherited(AttemptId id) {
        orderedLots.put(id, UNKNOWN_LOTS);
    }

    /** Whether it was sent or inherited under this lease, and has not ended. */
    boolean contains(AttemptId id) {
        return orderedLots.containsKey(id);
    }

    /** Whether it was sent under this lease, and has not ended. */
    boolean wasSent(AttemptId id) {
        return orderedLots.getOrDefault(id, UNKNOWN_LOTS) != UNKNOWN_LOTS;
    }

    /** Call this after the order's trades were reported. */
    void onFilled(AttemptId id, VenueOrder order) {
        final Long lots = orderedLots.get(id);
        final VenueShard shard = shards.get(id.shardId());
        if (lots == null || shard == null) {
            return;
        }
        final BigDecimal filledLots = VenueNumbers.lots(order.filledQuantity(), shard.quantityExponent());
        if (filledLots.signum() <= 0) {
            return;
        }
        final boolean isWhole = filledLots.scale() <= 0; // as every ordered quantity is
        if (isWhole && lots == UNKNOWN_LOTS) {
            reports.finalQuantity(id, order.venueOrderId(), filledLots.longValue());
        } else if (!isWhole || filledLots.longValue() < lots) {
            free.accept(id);
            reports.report(id, ExecutionKind.EXPIRED, order.venueOrderId(), 0);
        }
    }

    void forget(AttemptId id) {
        orderedLots.remove(id);
    }

    void clear() {
        orderedLots.clear();
    }
}
