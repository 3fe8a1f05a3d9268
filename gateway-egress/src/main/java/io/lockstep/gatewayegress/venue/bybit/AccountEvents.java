package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.ReportedFills;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The topics {@code execution} and {@code order}. They are not ordered against each other, so an order's end waits for its fills. */
final class AccountEvents {
    private static final long FILLS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private record End(VenueShard shard, VenueOrder order, BigDecimal filledLots, long venueTimeNs, long receivedNs) {}

    private final Collection<VenueShard> shards;
    private final VenueSession.Listener listener;
    private final StopReceipts receipts;
    private final ReportedFills<Long> fills = new ReportedFills<>();
    private final SequencedMap<Long, End> waiting = new LinkedHashMap<>();

    /** @param shards a live view */
    AccountEvents(Collection<VenueShard> shards, VenueSession.Listener listener, StopReceipts receipts) {
        this.receipts = receipts;
        this.shards = shards;
        this.listener = listener;
    }

    /** @throws IOException if an event may have been missed; the readable ones of the message were passed on */
    void onPush(long nowNs, FlatJson json) throws IOException {
        final String topic = json.text("topic");
        IOException failure = null;
        for (final String p : json.list("data", (_, prefix) -> prefix)) {
            try {
                if (topic.startsWith("execution")) {
                    onExecution(json, p);
                } else if (topic.startsWith("order")) {
                    onOrder(nowNs, json, p);
                } else {
                    throw new IOException("unknown topic " + topic);
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** An order whose fills do not arrive, or arrived before this connection, is queried. */
    void onTimer(long nowNs) {
        while (!waiting.isEmpty() && nowNs - waiting.firstEntry().getValue().receivedNs > FILLS_TIMEOUT_NS) {
            final End end = waiting.pollFirstEntry().getValue();
            listener.onUnclear(end.shard, end.order.clientOrderId());
        }
    }

    private void onExecution(FlatJson json, String p) throws IOException {
        if (!Execution.isFill(json, p)) {
            listener.onBooked();
            return;
        }
        for (final VenueShard shard : shards) {
            if (Execution.isOf(shard, json, p)) {
                onFill(shard, Execution.read(json, p, shard).trade().requireRepresentable());
                return;
            }
        }
    }

    private void onFill(VenueShard shard, VenueTrade trade) {
        if (fills.add(trade.venueOrderId(), trade)) {
            listener.onTrade(shard, trade);
            endIfComplete(trade.venueOrderId());
        }
    }

    private void onOrder(long nowNs, FlatJson json, String p) throws IOException {
        final VenueShard shard = shardOfOrder(json, p);
        if (shard == null) {
            return;
        }
        final VenueOrder order = BybitDialect.order(json, p);
        final long timeNs = json.timeNs(json.path(p, "updatedTime"));
        final BigDecimal filledLots =
                BybitDialect.amount(json, json.path(p, "cumExecQty")).movePointLeft(shard.quantityExponent());
        if (order.status() != VenueOrder.Status.OPEN) {
            waiting.putIfAbsent(order.venueOrderId(), new End(shard, order, filledLots, timeNs, nowNs));
            endIfComplete(order.venueOrderId());
        } else if (filledLots.signum() == 0) {
            listener.onOrder(shard, order, timeNs);
            receipts.onEvent(order);
        }
    }

    private @Nullable VenueShard shardOfOrder(FlatJson json, String p) throws IOException {
        for (final VenueShard shard : shards) {
            if (shard.symbol().equals(json.text(json.path(p, "symbol")))
                    && (shard.isSpot()
                            || json.number(json.path(p, "positionIdx")) == BybitDialect.positionIndex(shard))) {
                return shard;
            }
        }
        return null;
    }

    private void endIfComplete(long orderId) {
        final End end = waiting.get(orderId);
        if (end != null && end.filledLots.compareTo(fills.lots(orderId)) == 0) {
            waiting.remove(orderId);
            listener.onOrder(end.shard, end.order, end.venueTimeNs);
            receipts.onEvent(end.order);
        }
    }
}
