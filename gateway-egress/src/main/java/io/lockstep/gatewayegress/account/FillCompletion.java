package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.DamagedFill;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Books the unreadable fills of the cell's orders, so that stops cover them. The order's report supplies whatever a fill lacks, except its
 * trade id: the engine detects duplicates only by that, so under another id it would book the fill again once it is readable.
 */
final class FillCompletion {
    /** The list of fills lags behind an order. Until then, a missing quantity may belong to a fill that is not listed yet. */
    private static final long LISTED_WITHIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** The lots of an order without a reported fill, and the fills to which they may belong. */
    private record Gap(String filled, BigDecimal lots, List<DamagedFill> fills) {}

    private record Seen(Gap gap, long sinceNs) {}

    private final Collection<VenueShard> shards;
    private final TradeReader trades;
    private final Supplier<KnownOrders> orders;
    private final Map<AttemptId, Seen> gaps = new HashMap<>();

    /** @param shards a live view */
    FillCompletion(Collection<VenueShard> shards, TradeReader trades, Supplier<KnownOrders> orders) {
        this.shards = shards;
        this.trades = trades;
        this.orders = orders;
    }

    /** Reads a shard's fills, and queries the open orders that may have an unbooked one. Ended orders with one are in doubt anyway. */
    void reread(long nowNs, VenueShard shard) {
        gaps.keySet().removeIf(id -> !orders.get().isWorked(id));
        final Consumer<UnreadableItems.Reading> query = reading -> {
            for (final DamagedFill fill : unbooked(shard, reading)) {
                final AttemptId named = trades.findAttempt(shard, fill.trade().venueOrderId());
                orders.get().onBook().stream()
                        .filter(id -> fill.hasOrderId() ? id.equals(named) : id.shardId() == shard.shardId())
                        .forEach(orders.get()::doubt);
            }
        };
        read(nowNs, shard, query, () -> {}, () -> {});
    }

    /** Reads a shard's fills, books the unreadable ones of a queried order, and then calls one of the callbacks. */
    void complete(long nowNs, VenueShard shard, AttemptId id, VenueOrder order, Runnable then, Runnable failed) {
        read(nowNs, shard, reading -> book(nowNs, shard, id, order, reading), then, failed);
    }

    private void read(
            long nowNs, VenueShard shard, Consumer<UnreadableItems.Reading> action, Runnable then, Runnable failed) {
        final UnreadableItems.Reading reading = trades.unreadable().begin(Kind.FILL, shard);
        final Runnable onRead = () -> {
            if (!reading.skipped().isEmpty()) {
                action.accept(reading);
                trades.unreadable()
                        .setBooked(
                                shard,
                                reading.hasAllTradeIds()
                                        && unbooked(shard, reading).isEmpty());
            }
            then.run();
        };
        trades.read(nowNs, shard, onRead, failed);
    }

    /** Newest first. In hedge mode, two shards share a symbol's list. */
    private List<DamagedFill> unbooked(VenueShard shard, UnreadableItems.Reading reading) {
        return reading.damagedFills().stream()
                .filter(fill -> shards.stream()
                        .filter(each -> each.symbol().equals(shard.symbol()))
                        .noneMatch(each -> trades.cursor(each.shardId()).isReported(fill.trade())))
                .sorted(Comparator.comparing(DamagedFill::trade, Comparator.comparingLong(VenueTrade::cursor))
                        .reversed())
                .toList();
    }

    private void book(long nowNs, VenueShard shard, AttemptId id, VenueOrder order, UnreadableItems.Reading reading) {
        final VenueOrder.Traded traded = order.traded();
        if (traded == null || traded.averagePrice().signum() <= 0) {
            return;
        }
        for (final DamagedFill fill : unbooked(shard, reading)) {
            if (fill.hasQuantity() && fill.trade().venueOrderId() == order.venueOrderId()) {
                trades.onCompleted(
                        id, fill.complete(shard, order, traded, fill.trade().exactLots()));
            }
        }
        final BigDecimal reported = orders.get().reportedLots(id, shard, traded.createdNs());
        if (reported == null || !reading.hasAllTradeIds()) {
            return;
        }
        final Gap gap = new Gap(
                traded.quantity(),
                VenueNumbers.lots(traded.quantity(), shard.quantityExponent()).subtract(reported),
                unbooked(shard, reading).stream()
                        .filter(fill -> !fill.hasOrderId() || fill.trade().venueOrderId() == order.venueOrderId())
                        .toList());
        final Seen seen = gaps.merge(id, new Seen(gap, nowNs), (old, now) -> old.gap.equals(gap) ? old : now);
        if (nowNs - seen.sinceNs >= LISTED_WITHIN_NS && explains(id, gap)) {
            BigDecimal rest = gap.lots;
            for (final DamagedFill fill : gap.fills) {
                // A guess is 1 lot and is booked first, so that a crash in between cannot lead to too much.
                final BigDecimal lots = fill.equals(gap.fills.getLast()) ? rest : leastLots(fill);
                rest = rest.subtract(lots);
                trades.onCompleted(id, fill.complete(shard, order, traded, lots));
            }
        }
    }

    /**
     * Whether the fills account for exactly the missing lots. Several unknown quantities do so only if no earlier lease can have booked
     * one of them.
     */
    private boolean explains(AttemptId id, Gap gap) {
        final int surplus = gap.lots.compareTo(
                gap.fills.stream().map(FillCompletion::leastLots).reduce(BigDecimal.ZERO, BigDecimal::add));
        if (gap.fills.stream().allMatch(DamagedFill::hasQuantity)) {
            return surplus == 0;
        }
        return surplus >= 0
                && gap.fills.stream().allMatch(DamagedFill::hasOrderId)
                && (gap.fills.size() == 1 || orders.get().wasSent(id));
    }

    private static BigDecimal leastLots(DamagedFill fill) {
        return fill.hasQuantity() ? fill.trade().exactLots() : BigDecimal.ONE;
    }
}
