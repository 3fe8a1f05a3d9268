package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.statemachine.engine.portfolio.Owner;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After a restore, reports each owner's last backstop if it has ended without closing its position. It is the only record of a stop that
 * was set after the backup.
 */
final class EndedBackstops {
    private static final Logger LOG = LoggerFactory.getLogger(EndedBackstops.class);
    private static final long CLOCK_MARGIN_NS = TimeUnit.SECONDS.toNanos(10);

    /** All stops wait for the takeover, so it continues without this history. Later comparisons of open orders retry. */
    private static final int FAILURES_IN_TAKEOVER = 2;

    private record Fill(AttemptId id, VenueTrade trade) {}

    /** One shard's search under one lease. */
    private static final class Search {
        final Map<Long, Fill> fills = new HashMap<>();
        int failures;
        boolean isDone;
    }

    private final int cell;
    private final VenueSession session;
    private final ReportWriter reports;
    private final Map<Integer, Search> searches = new HashMap<>();
    private @Nullable HistoryMark restored;

    EndedBackstops(int cell, VenueSession session, ReportWriter reports) {
        this.cell = cell;
        this.session = session;
        this.reports = reports;
    }

    /** A lease's first mark shows where the restored log ends. */
    void onMark(HistoryMark mark) {
        if (restored == null || restored.epoch() != mark.epoch() || !mark.isRecovering()) {
            restored = mark.isRecovering() ? mark : null;
            searches.clear();
        }
    }

    void onTrade(AttemptId id, VenueTrade trade) {
        if (restored != null && !search(id.shardId()).isDone) {
            search(id.shardId()).fills.put(trade.tradeId(), new Fill(id, trade));
        }
    }

    private Search search(int shardId) {
        return searches.computeIfAbsent(shardId, _ -> new Search());
    }

    /** To be called after the shard's fills were read. It calls one of the two callbacks. */
    void read(long nowNs, VenueShard shard, List<VenueOrder> open, Runnable then, Runnable failed) {
        final HistoryMark mark = restored;
        if (mark == null || search(shard.shardId()).isDone) {
            then.run();
            return;
        }
        final Search search = search(shard.shardId());
        session.latestStops(nowNs, shard.symbol(), answer -> {
            if (!(answer instanceof VenueAnswer.Ok<List<PastOrder>>(var past))) {
                (++search.failures > FAILURES_IN_TAKEOVER ? then : failed).run();
                return;
            }
            if (!search.isDone && reports.holds(mark.epoch())) {
                search.isDone = true;
                reportLast(shard, open, past, mark.comparedNs() - CLOCK_MARGIN_NS, search);
                search.fills.clear();
            }
            then.run();
        });
    }

    private void reportLast(
            VenueShard shard, List<VenueOrder> open, List<PastOrder> past, long sinceNs, Search search) {
        final Set<Integer> owners = new HashSet<>();
        open.forEach(order -> backstopId(shard, order).ifPresent(id -> owners.add(id.ownerId())));
        past.stream()
                .filter(each -> each.createdNs() >= sinceNs)
                .sorted(Comparator.comparingLong((PastOrder each) -> orderId(shard, each))
                        .reversed())
                .forEachOrdered(each -> backstopId(shard, each.order())
                        .filter(id -> owners.add(id.ownerId()))
                        .ifPresent(id -> report(shard, id, each, search)));
    }

    /** Ids only increase, also across restores, whereas two orders can reach the venue in the same millisecond or out of order. */
    private long orderId(VenueShard shard, PastOrder past) {
        return backstopId(shard, past.order()).map(AttemptId::orderId).orElse(0L);
    }

    private Optional<AttemptId> backstopId(VenueShard shard, VenueOrder order) {
        return Optional.ofNullable(ClientOrderId.find(order.clientOrderId()))
                .filter(id -> id.cell() == cell && id.shardId() == shard.shardId())
                .map(AttemptId::of)
                .filter(AttemptId::isStop);
    }

    private void report(VenueShard shard, AttemptId id, PastOrder backstop, Search search) {
        final VenueOrder.Stop stop = backstop.order().stop();
        if (stop == null) {
            return;
        }
        final List<Fill> later = search.fills.values().stream()
                .filter(fill -> fill.trade.venueTimeNs() >= backstop.createdNs())
                .filter(fill ->
                        fill.id.ownerId() == id.ownerId() || fill.id.ownerId() == Owner.ANY || fill.id.orderId() == 0)
                .toList();
        // A trade without an owner may have closed the position, whose stop must not pass to the next one.
        final boolean mayBeReopened = later.stream()
                .anyMatch(fill -> fill.trade.side() != stop.side()
                        && (fill.id.ownerId() == id.ownerId() || id.ownerId() == Owner.OPERATOR));
        final long closedLots = later.stream()
                .filter(fill -> fill.trade.side() == stop.side())
                .filter(fill -> mayBeReopened || fill.id.ownerId() == id.ownerId())
                .map(fill -> fill.trade.exactLots())
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .longValue();
        if (reports.endedBackstop(id, shard, stop, closedLots)) {
            LOG.info("{} on {} has ended without filling its quantity: {}", id, shard.symbol(), stop);
        }
    }
}
