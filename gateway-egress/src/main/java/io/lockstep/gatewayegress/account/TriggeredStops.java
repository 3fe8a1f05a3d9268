package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Links backstops to the orders that they place, at venues where those have other names. A fill can arrive before the trigger's event, or
 * without it, so no fill counts as foreign until the shard's stops have been queried.
 */
final class TriggeredStops {
    private static final int REMEMBERED = 1_000;

    /** How long a confirmed stop that the venue reports as unknown holds up its shard's fills. */
    private static final long UNKNOWN_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long FILLS_WITHIN_NS = TimeUnit.SECONDS.toNanos(30);

    private record OrderKey(int shardId, long venueOrderId) {}

    private final VenueSession session;
    private final Supplier<KnownOrders> orders;
    private final SequencedMap<OrderKey, AttemptId> stops = new LinkedHashMap<>();
    private final SequencedMap<AttemptId, Long> filledNs = new LinkedHashMap<>();
    private final Map<AttemptId, Long> unknownSinceNs = new HashMap<>();
    private final Map<Integer, Long> historyFailedNs = new HashMap<>();

    TriggeredStops(VenueSession session, Supplier<KnownOrders> orders) {
        this.session = session;
        this.orders = orders;
    }

    /** The stop that placed a fill's order; null if none is known. */
    @Nullable
    AttemptId find(VenueShard shard, VenueTrade trade) {
        return stops.isEmpty() ? null : stops.get(new OrderKey(shard.shardId(), trade.venueOrderId()));
    }

    /** Has the shard's stops queried, and then its fills read. Returns whether it has any stop that could have placed an unknown order. */
    boolean queryAll(VenueShard shard) {
        final List<AttemptId> candidates = candidates(shard);
        candidates.forEach(stop -> orders.get().doubt(stop));
        return !candidates.isEmpty();
    }

    private List<AttemptId> candidates(VenueShard shard) {
        return !session.renamesTriggeredStops()
                ? List.of()
                : orders.get().atVenue().stream()
                        .filter(id -> id.isStop() && id.shardId() == shard.shardId())
                        .toList();
    }

    /**
     * Queries the shard's stops, except those known to be waiting, and then calls one of the two callbacks.
     *
     * @param then takes whether all responses were readable
     */
    void identify(VenueShard shard, List<AttemptId> waiting, Consumer<Boolean> then, Runnable failed) {
        identify(
                candidates(shard).stream()
                        .filter(stop -> !waiting.contains(stop))
                        .iterator(),
                true,
                then,
                failed);
    }

    private void identify(
            Iterator<AttemptId> candidates, boolean areReadable, Consumer<Boolean> then, Runnable failed) {
        if (!candidates.hasNext()) {
            then.accept(areReadable);
            return;
        }
        final AttemptId stop = candidates.next();
        session.triggeredOrders(orders.get().nowNs(), stop, answer -> {
            if (answer instanceof VenueAnswer.Ok<List<Long>>(var orderIds)) {
                unknownSinceNs.remove(stop);
                orderIds.forEach(orderId -> link(stop, orderId));
            } else if (!answer.isUnreadable() && !isUnknown(stop, answer)) {
                failed.run();
                return;
            }
            identify(candidates, areReadable && !answer.isUnreadable(), then, failed);
        });
    }

    /**
     * Finds the stops behind these fills in the venue's history, which also has those that the log has lost. If the venue keeps failing,
     * the fills count as foreign.
     */
    void identifyLost(
            VenueShard shard,
            List<VenueTrade> fills,
            Function<String, AttemptId> attempts,
            Runnable then,
            Runnable failed) {
        final long nowNs = orders.get().nowNs();
        session.stopHistory(nowNs, shard, answer -> {
            if (answer instanceof VenueAnswer.Ok<Map<Long, String>>(var names)) {
                for (final VenueTrade fill : fills) {
                    final AttemptId stop = attempts.apply(names.getOrDefault(fill.venueOrderId(), ""));
                    if (stop.isStop()) {
                        link(stop, fill.venueOrderId());
                    }
                }
            } else if (nowNs - historyFailedNs.computeIfAbsent(shard.shardId(), _ -> nowNs) < UNKNOWN_NS) {
                failed.run();
                return;
            }
            historyFailedNs.remove(shard.shardId());
            then.run();
        });
    }

    private boolean isUnknown(AttemptId stop, VenueAnswer<List<Long>> answer) {
        final long nowNs = orders.get().nowNs();
        final Set<AttemptId> confirmed = orders.get().onBook();
        unknownSinceNs.keySet().retainAll(confirmed);
        return answer instanceof VenueAnswer.Refused<List<Long>> refused
                && refused.code() == session.unknownOrderCode()
                && (!confirmed.contains(stop)
                        || nowNs - unknownSinceNs.computeIfAbsent(stop, _ -> nowNs) >= UNKNOWN_NS);
    }

    /**
     * Notes that a stop has filled; its fills may still be to come. Returns whether that was known long ago. If the engine still asks about
     * it then, the fills were booked as foreign, and will not end it.
     */
    boolean onFilled(AttemptId stop, long venueOrderId, long nowNs) {
        link(stop, venueOrderId);
        if (filledNs.size() > REMEMBERED) {
            filledNs.pollFirstEntry();
        }
        return nowNs - filledNs.computeIfAbsent(stop, _ -> nowNs) > FILLS_WITHIN_NS;
    }

    private void link(AttemptId stop, long venueOrderId) {
        stops.put(new OrderKey(stop.shardId(), venueOrderId), stop);
        if (stops.size() > REMEMBERED) {
            stops.pollFirstEntry();
        }
    }
}
