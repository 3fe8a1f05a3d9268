package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.ResolveRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.ReportedFills;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The account's orders as this gateway knows them: which are on their way, which lie on the venue's book, and which have
 * ended. What is learned of one is said to the log.
 */
final class KnownOrders implements Sender.Outcome {
    private static final int REMEMBERED = 10_000;
    private static final long ADOPTION_NS = TimeUnit.SECONDS.toNanos(5);

    private final ReportWriter reports;
    private final TradeReader tradeReader;
    private final Doubts doubts;
    private final Cancels cancels;
    private final Consumer<AttemptId> free;
    private final ShrunkOrders shrunk;
    private final ReportedFills<AttemptId> fills = new ReportedFills<>();
    private final Set<AttemptId> onTheWay = new HashSet<>();
    private final Set<AttemptId> onBook = new HashSet<>();
    private final Set<AttemptId> onBookView = Collections.unmodifiableSet(onBook);

    /**
     * Those that ended last, and those that nobody works: what is heard of one later, behind the word that it ended or by
     * asking after it, does not make it one that is worked.
     */
    private final Set<AttemptId> ended = Collections.newSetFromMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<AttemptId, Boolean> eldest) {
            return size() > REMEMBERED;
        }
    });

    /** Orders that may have changed since the query that is in progress. */
    private final Set<AttemptId> changed = new LinkedHashSet<>();

    /** Backstops that the engine did not know, with the time until which it may adopt them. */
    private final Map<AttemptId, Long> lostStops = new LinkedHashMap<>();

    /** Unmanaged orders that a missing outbox entry may still claim. */
    private final Set<AttemptId> unclaimed = new LinkedHashSet<>();

    /** Orders of earlier leases that were known before this lease reported a fill of their shard. */
    private final Set<AttemptId> counted = new HashSet<>();

    private boolean isOutboxComplete;
    private long nowNs;

    /** @param free is told of each order that ended, and not by trading all of it */
    KnownOrders(
            ReportWriter reports,
            TradeReader tradeReader,
            Doubts doubts,
            Cancels cancels,
            Map<Integer, VenueShard> shards,
            Consumer<AttemptId> free) {
        shrunk = new ShrunkOrders(reports, shards, free);
        this.free = free;
        this.reports = reports;
        this.tradeReader = tradeReader;
        this.doubts = doubts;
        this.cancels = cancels;
    }

    /** A new lease: what the engine believes to be on the book. */
    void onLease(List<AttemptId> believedOnBook) {
        onTheWay.clear();
        changed.clear();
        lostStops.clear();
        unclaimed.clear();
        isOutboxComplete = false;
        onBook.clear();
        onBook.addAll(believedOnBook);
        believedOnBook.forEach(ended::remove);
        shrunk.clear();
        fills.clear();
        counted.clear();
        believedOnBook.forEach(this::inherit);
    }

    private void inherit(AttemptId id) {
        shrunk.onInherited(id);
        if (!ended.contains(id) && !tradeReader.hasReported(id.shardId())) {
            counted.add(id);
        }
    }

    void onOutboxComplete() {
        if (!isOutboxComplete) {
            isOutboxComplete = true;
            unclaimed.forEach(this::cancelUnworked);
            unclaimed.clear();
        }
    }

    /** Looks up an attempt that may have been sent under an earlier lease. */
    void resolve(ResolveRequest request, boolean isProvenUnsent) {
        if (isProvenUnsent) {
            reports.report(request.id(), ExecutionKind.NOT_SENT, 0, NotSentCause.LEASE_CHANGED.code());
        } else {
            unclaimed.remove(request.id());
            inherit(request.id());
            doubts.add(request.id(), request.deadlineNs());
        }
    }

    void at(long newNowNs) {
        nowNs = newNowNs;
        if (!changed.isEmpty()) {
            changed.removeIf(this::startQuery);
        }
    }

    /** Queries an order whose state is unclear. */
    void doubt(AttemptId id) {
        if (!id.isStop()) {
            doubts.add(id, nowNs);
        } else if (!startQuery(id)) {
            changed.add(id);
        }
    }

    private boolean startQuery(AttemptId id) {
        if (onTheWay.contains(id) || doubts.contains(id)) {
            return false;
        }
        doubts.add(id, nowNs);
        return true;
    }

    long nowNs() {
        return nowNs;
    }

    void onQueried(AttemptId id, VenueAnswer<VenueOrder> answer) {
        if (answer instanceof VenueAnswer.Ok<VenueOrder>(var order)) {
            tradeReader.learn(order.venueOrderId(), id);
        }
        doubts.onAnswer(nowNs, id, answer);
    }

    /** Whether none lies on the book or is in doubt. */
    boolean isEmpty() {
        return onBook.isEmpty() && doubts.size() == 0;
    }

    /** What lies on the book, as far as is known; a view. */
    Set<AttemptId> onBook() {
        return onBookView;
    }

    /** All that may be at the venue: on its book, on the way there, or in doubt. */
    Set<AttemptId> atVenue() {
        final Set<AttemptId> all = new LinkedHashSet<>(onBook);
        all.addAll(onTheWay);
        all.addAll(lostStops.keySet());
        all.addAll(unclaimed);
        all.addAll(doubts.ids());
        return all;
    }

    /** Those whose id at the venue may be unknown. */
    Stream<AttemptId> unanswered() {
        return Stream.concat(onTheWay.stream(), doubts.ids().stream());
    }

    /** Whether it was sent, and not answered yet. */
    boolean isOnTheWay(AttemptId id) {
        return onTheWay.contains(id);
    }

    /** Whether it may be at the venue, and is worked. */
    boolean isWorked(AttemptId id) {
        return onBook.contains(id) || onTheWay.contains(id) || doubts.contains(id);
    }

    void onTrade(AttemptId id, VenueTrade trade) {
        doubts.onTrade(id);
        if (isWorked(id) && !ended.contains(id)) {
            fills.add(id, trade);
        }
    }

    /** An end without all its fills is queried first. Otherwise the engine would send the quantity of a lost fill again. */
    void onStreamed(AttemptId id, VenueShard shard, VenueOrder order) {
        final boolean ends = order.status() != VenueOrder.Status.OPEN && !ended.contains(id);
        if (!ends || hasAllFills(id, shard, order)) {
            tell(id, order);
        } else if (!startQuery(id)) {
            changed.add(id);
        }
    }

    boolean hasAllFills(AttemptId id, VenueShard shard, VenueOrder order) {
        if (ended.contains(id) && !shrunk.contains(id)) {
            return true; // its fills are forgotten
        }
        return VenueNumbers.lots(order.filledQuantity(), shard.quantityExponent())
                        .compareTo(fills.lots(id))
                <= 0;
    }

    /** The lots of an order's fills that were reported under this lease. Null if a readable fill may not be among them. */
    @Nullable
    BigDecimal reportedLots(AttemptId id, VenueShard shard, long createdNs) {
        final boolean isComplete = wasSent(id)
                || (counted.contains(id) && tradeReader.cursor(id.shardId()).startsBefore(createdNs, shard));
        return isComplete ? fills.lots(id) : null;
    }

    /** Whether it was sent under this lease, and has not ended. */
    boolean wasSent(AttemptId id) {
        return shrunk.wasSent(id);
    }

    /** Says where an order stands; of one that is filled the trades say it. */
    void tell(AttemptId id, VenueOrder order) {
        tradeReader.learn(order.venueOrderId(), id);
        if (order.status() == VenueOrder.Status.FILLED) {
            shrunk.onFilled(id, order);
            if (id.isStop() && tradeReader.stops().onFilled(id, order.venueOrderId(), nowNs)) {
                reports.report(id, ExecutionKind.EXPIRED, order.venueOrderId(), 0);
            }
        }
        if (order.status() != VenueOrder.Status.OPEN) {
            end(id);
        } else if (!ended.contains(id)) {
            onBook.add(id);
        }
        if (order.status() != VenueOrder.Status.OPEN && order.status() != VenueOrder.Status.FILLED) {
            free.accept(id);
        }
        switch (order.status()) {
            case OPEN -> reports.report(id, ExecutionKind.ACCEPTED, order.venueOrderId(), 0);
            case CANCELLED -> reports.report(id, ExecutionKind.CANCELLED, order.venueOrderId(), 0);
            case EXPIRED -> reports.report(id, ExecutionKind.EXPIRED, order.venueOrderId(), 0);
            case REJECTED -> reports.report(id, ExecutionKind.REJECTED, order.venueOrderId(), 0);
            case FILLED -> {}
        }
    }

    /**
     * It is proven that the venue does not know it. What lay on the book has ended: venues forget after some hours or days what
     * was cancelled without a trade.
     */
    void absent(AttemptId id) {
        final boolean wasThere = onBook.contains(id);
        end(id);
        free.accept(id);
        final int code = wasThere ? 0 : NotSentCause.ABSENT.code();
        reports.report(id, wasThere ? ExecutionKind.CANCELLED : ExecutionKind.ABSENT, 0, code);
    }

    private void end(AttemptId id) {
        unclaimed.remove(id);
        onBook.remove(id);
        ended.add(id);
        cancels.forget(id);
        fills.forget(id);
        counted.remove(id);
        shrunk.forget(id);
    }

    void cancelRefused(AttemptId id, int venueCode) {
        reports.report(id, ExecutionKind.CANCEL_REJECTED, 0, venueCode);
        doubts.add(id, nowNs);
    }

    /** It lies on the book, and nobody works it. */
    void unworked(AttemptId id, VenueShard shard, VenueOrder order) {
        final boolean isReported = reports.unmanaged(id, shard, order);
        if (id.isStop() && !ended.contains(id)) {
            if (isReported) {
                lostStops.putIfAbsent(id, nowNs + ADOPTION_NS);
            }
        } else if (id.orderId() != 0) {
            cancelUnworked(id);
        }
    }

    boolean isLostStop(AttemptId id) {
        return lostStops.containsKey(id);
    }

    /** To be called only while replacements can be sent. */
    void cancelUnadoptedStops() {
        if (lostStops.isEmpty()) {
            return;
        }
        for (final AttemptId id : List.copyOf(lostStops.keySet())) {
            if (nowNs >= lostStops.getOrDefault(id, 0L)) {
                lostStops.remove(id);
                if (!isWorked(id) && !ended.contains(id)) {
                    cancelUnworked(id);
                }
            }
        }
    }

    private void cancelUnworked(AttemptId id) {
        if (isOutboxComplete) {
            ended.add(id);
            cancels.cancel(id);
        } else {
            unclaimed.add(id);
        }
    }

    @Override
    public void onSend(AttemptId id, long quantityLots) {
        shrunk.onSent(id, quantityLots);
        onTheWay.add(id);
    }

    @Override
    public void onNotSent(AttemptId id, NotSentCause cause) {
        shrunk.forget(id);
        onTheWay.remove(id);
        free.accept(id);
        reports.report(id, ExecutionKind.NOT_SENT, 0, cause.code());
    }

    @Override
    public void onAccepted(AttemptId id, VenueOrder order) {
        onTheWay.remove(id);
        tradeReader.learn(order.venueOrderId(), id);
        if (!ended.contains(id)) {
            onBook.add(id);
        }
        reports.report(id, ExecutionKind.ACCEPTED, order.venueOrderId(), 0);
    }

    @Override
    public void onGateClosed() {
        reports.gateClosed();
    }

    @Override
    public void onRejected(AttemptId id, int venueCode) {
        shrunk.forget(id);
        onTheWay.remove(id);
        free.accept(id);
        reports.report(id, ExecutionKind.REJECTED, 0, venueCode);
    }

    @Override
    public void onInDoubt(AttemptId id, long deadlineNs) {
        onTheWay.remove(id);
        reports.report(id, ExecutionKind.IN_DOUBT, 0, 0);
        doubts.add(id, deadlineNs);
    }
}
