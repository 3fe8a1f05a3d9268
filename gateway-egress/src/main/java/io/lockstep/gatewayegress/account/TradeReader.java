package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.gatewayegress.account.OrderOwners.OrderKey;
import io.lockstep.gatewayegress.account.OrderOwners.Owner;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the account's trades from the venue, from the last known one on, and hands them on in their order. The venue
 * tells them with its own order number, so orders whose name is not known are asked for first.
 */
final class TradeReader {
    /** Takes a trade with the attempt it is of; order id 0 where it is none of ours. */
    interface Sink {
        void onTrade(AttemptId id, VenueTrade trade);
    }

    /** A sale outside the cell would take a position's coins if it were booked before the deposit of its own. */
    interface Deposits {
        /** Reports those before a trade. Returns false if they must be read first, and then calls the retry. */
        boolean reportBefore(long nowNs, VenueShard shard, VenueTrade trade, Runnable retry);
    }

    /** A venue may not find an order yet that has traded already: it is none of ours where it does not for so long. */
    private static final long UNKNOWN_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int ONE_BY_ONE = 4;

    private final int cell;
    private long sinceNs;
    private final VenueSession session;
    private final Sink sink;
    private final TriggeredStops stops;
    private final Consumer<AttemptId> seen;
    private final UnreadableItems unreadable;
    private final MissedFills missed = new MissedFills();
    private final Map<Integer, TradeCursor> cursors = new HashMap<>();

    /** Shards of which the engine knows few trades, and none of ours was read yet: their list begins before the cell. */
    private final Set<Integer> fromTheBeginning = new HashSet<>();

    private final Map<OrderKey, Long> unknownSinceNs = new HashMap<>();
    private final OrderOwners owners;
    private Deposits deposits = (_, _, _, _) -> true;

    /** The state of the stops that may have placed an order under another name. */
    private enum Stops {
        KNOWN,
        MAYBE_LOST,
        UNREADABLE
    }

    /** A pass over a shard's trades. Its cursor is that of the lease under which it was sent. */
    private record Read(
            long nowNs,
            VenueShard shard,
            TradeCursor cursor,
            UnreadableItems.Reading reading,
            Runnable then,
            Runnable failed) {
        boolean isUnreported(VenueTrade trade) {
            return !trade.isOfOtherSide() && !cursor.isReported(trade);
        }
    }

    /**
     * Reads nothing yet.
     *
     * @param sinceNs when this gateway began. What others traded before that, and before a shard's first trade, is not of its
     *     position: it may be the end of one that a person had
     * @param seen takes each attempt whose name the venue has
     */
    TradeReader(
            int cell,
            long sinceNs,
            VenueSession session,
            Supplier<KnownOrders> orders,
            Sink sink,
            Consumer<AttemptId> seen,
            UnreadableItems unreadable) {
        this.unreadable = unreadable;
        stops = new TriggeredStops(session, orders);
        owners = new OrderOwners(session, orders, unreadable);
        this.seen = seen;
        this.cell = cell;
        this.sinceNs = sinceNs;
        this.session = session;
        this.sink = sink;
    }

    void setDeposits(Deposits newDeposits) {
        deposits = newDeposits;
    }

    /** The shard's trades up to this one need not be read. */
    void startAt(int shardId, long lastTradeId) {
        cursors.put(shardId, new TradeCursor(lastTradeId));
        if (lastTradeId == 0) {
            fromTheBeginning.add(shardId);
        } else {
            fromTheBeginning.remove(shardId);
        }
    }

    /** Skips the time for which the log has all fills. What others have traded since then belongs to the cell's positions. */
    void resumeAt(Collection<VenueShard> shards, HistoryMark mark) {
        if (mark.fillsNs() > 0) {
            shards.forEach(shard -> cursor(shard.shardId()).skipTo(mark.fillsNs(), shard));
            sinceNs = Math.min(sinceNs, mark.fillsNs());
        }
    }

    /** A trade was handed on that the venue told by itself. */
    void onTold(int shardId, VenueTrade trade) {
        cursor(shardId).onReported(trade);
    }

    TradeCursor cursor(int shardId) {
        return cursors.computeIfAbsent(shardId, _ -> new TradeCursor(0));
    }

    /** The attempt that a name of an order stands for; order id 0 where it is none of ours. */
    AttemptId attempt(VenueShard shard, String clientOrderId) {
        final ClientOrderId id = ClientOrderId.find(clientOrderId);
        if (id == null || id.cell() != cell || id.shardId() != shard.shardId()) {
            return foreign(shard);
        }
        final AttemptId attempt = AttemptId.of(id);
        seen.accept(attempt);
        return attempt;
    }

    /** Order id 0 if the order is unknown, or none of ours. */
    AttemptId findAttempt(VenueShard shard, long venueOrderId) {
        return owners.resolve(foreign(shard), venueOrderId);
    }

    private static AttemptId foreign(VenueShard shard) {
        return new AttemptId(shard.shardId(), 0, 0);
    }

    /** A stop that places another order can have a number from another series than those of orders. */
    void learn(long venueOrderId, AttemptId id) {
        if (!id.isStop() || !session.renamesTriggeredStops()) {
            owners.learn(venueOrderId, new Owner(id, FillOrigin.ORDER, false));
        }
    }

    /** A streamed fill can precede the response to its order, so one with an unexpected name waits for the orders' ids. */
    void identify(VenueShard shard, VenueTrade trade, Runnable then) {
        if (isLeased(shard) && trade.origin() == FillOrigin.ORDER && stops.find(shard, trade) == null) {
            owners.identify(shard, attempt(shard, trade.clientOrderId()), trade.venueOrderId(), then);
        } else {
            then.run();
        }
    }

    private AttemptId attempt(VenueShard shard, String clientOrderId, long venueOrderId) {
        return owners.resolve(attempt(shard, clientOrderId), venueOrderId);
    }

    /** Returns the attempt for which to report a streamed fill. Null if it may be that of a triggered stop: a read then reports it. */
    @Nullable
    AttemptId onStreamed(VenueShard shard, VenueTrade trade) {
        missed.reset(trade.venueTimeNs());
        if (!isLeased(shard)) {
            return null;
        }
        final AttemptId stop = stops.find(shard, trade);
        final AttemptId id = stop == null ? attempt(shard, trade.clientOrderId(), trade.venueOrderId()) : stop;
        if (id.isStop()) {
            stops.queryAll(shard);
        } else if (id.orderId() == 0 && trade.origin() == FillOrigin.ORDER && stops.queryAll(shard)) {
            return null;
        }
        owners.learn(trade.venueOrderId(), new Owner(id, trade.origin(), true));
        onTold(shard.shardId(), trade);
        return id;
    }

    void ifOurs(VenueShard shard, String clientOrderId, Consumer<AttemptId> action) {
        final AttemptId id = isLeased(shard) ? attempt(shard, clientOrderId) : foreign(shard);
        if (id.orderId() != 0) {
            action.accept(id);
        }
    }

    /** The session also streams the shards of {@link OrphanedOrders}. The first takeover reads those events again. */
    private boolean isLeased(VenueShard shard) {
        return cursors.containsKey(shard.shardId());
    }

    MissedFills missedFills() {
        return missed;
    }

    UnreadableItems unreadable() {
        return unreadable;
    }

    TriggeredStops stops() {
        return stops;
    }

    private void learn(VenueShard shard, long venueOrderId, VenueOrder order) {
        owners.learn(
                venueOrderId, new Owner(attempt(shard, order.clientOrderId(), venueOrderId), order.origin(), false));
    }

    /** Whose order led to a trade; null where it must be asked for. */
    private @Nullable Owner owner(VenueShard shard, VenueTrade trade) {
        if (trade.venueOrderId() == 0 || trade.origin() != FillOrigin.ORDER) {
            return new Owner(foreign(shard), trade.origin(), false);
        }
        final AttemptId stop = stops.find(shard, trade);
        if (stop != null) {
            return new Owner(stop, FillOrigin.ORDER, false);
        }
        return trade.clientOrderId().isEmpty()
                ? owners.find(shard.shardId(), trade.venueOrderId())
                : new Owner(attempt(shard, trade.clientOrderId(), trade.venueOrderId()), trade.origin(), false);
    }

    /** Reads all there is, then calls one of the callbacks. An unreadable fill is no failure, but the cursor stays before it. */
    void read(long nowNs, VenueShard shard, Runnable then, Runnable failed) {
        final Read read = begin(nowNs, shard, then, failed);
        readPage(read, read.cursor.next());
    }

    /** Reports a fill that no read can. */
    void onCompleted(AttemptId id, VenueTrade trade) {
        fromTheBeginning.remove(id.shardId());
        sink.onTrade(id, trade);
        onTold(id.shardId(), trade);
    }

    private Read begin(long nowNs, VenueShard shard, Runnable then, Runnable failed) {
        return new Read(nowNs, shard, cursor(shard.shardId()), unreadable.begin(Kind.FILL, shard), then, failed);
    }

    private void readPage(Read read, long fromCursor) {
        session.trades(read.nowNs, read.shard, fromCursor, answer -> {
            if (answer instanceof VenueAnswer.Ok<List<VenueTrade>>(var page)) {
                onPage(read, page, List.of());
            } else {
                read.failed.run();
            }
        });
    }

    /** Runs an action once the earlier fills of the shard are reported. A new lease drops it, and reads all fills again. */
    void afterFirstRead(VenueShard shard, Runnable action) {
        cursor(shard.shardId()).afterFirstRead(action);
    }

    boolean hasReported(int shardId) {
        return cursors.containsKey(shardId) && cursor(shardId).hasReported();
    }

    boolean wasRead(VenueShard shard) {
        return cursor(shard.shardId()).wasRead();
    }

    /** From when on a list of the account's trades covers all these shards; 0 if that is unknown. */
    long completeNs(List<VenueShard> shards) {
        return shards.stream()
                .mapToLong(shard -> cursor(shard.shardId()).completeNs(shard))
                .min()
                .orElse(0);
    }

    /**
     * Reports a shard's part of the account's trades.
     *
     * @param open its orders, listed after the trades. A stop among them has not caused any of these
     */
    void onListed(
            long requestedNs,
            VenueShard shard,
            List<VenueTrade> trades,
            List<VenueOrder> open,
            Runnable then,
            Runnable failed) {
        onPage(
                begin(requestedNs, shard, then, failed),
                trades,
                open.stream()
                        .map(order -> attempt(shard, order.clientOrderId()))
                        .toList());
    }

    private void onPage(Read read, List<VenueTrade> page, List<AttemptId> waiting) {
        final List<VenueTrade> unreported =
                page.stream().filter(read::isUnreported).toList();
        if (unreported.isEmpty()) {
            report(read, page, 0, Stops.KNOWN);
            return;
        }
        final Stops ifReadable = session.renamesTriggeredStops() ? Stops.MAYBE_LOST : Stops.KNOWN;
        final Runnable identifyStops = () -> stops.identify(
                read.shard,
                waiting,
                areReadable -> learnAll(
                        read.nowNs,
                        read.shard,
                        unreported,
                        () -> report(read, page, 0, areReadable ? ifReadable : Stops.UNREADABLE)),
                read.failed);
        if (unreported.stream()
                .map(trade -> owner(read.shard, trade))
                .anyMatch(owner -> owner != null && owner.id().orderId() == 0)) {
            owners.queryUnanswered(read.shard, identifyStops);
        } else {
            identifyStops.run();
        }
    }

    /** Names that are not known, where they are many: one list has most of them. What it lacks is asked for one by one. */
    private void learnAll(long nowNs, VenueShard shard, List<VenueTrade> trades, Runnable then) {
        final long[] unknown = trades.stream()
                .filter(trade -> owner(shard, trade) == null)
                .mapToLong(VenueTrade::venueOrderId)
                .distinct()
                .sorted()
                .toArray();
        if (unknown.length <= ONE_BY_ONE) {
            then.run();
            return;
        }
        session.orders(nowNs, shard, unknown[0], answer -> {
            if (answer instanceof VenueAnswer.Ok<List<VenueOrder>>(var orders)) {
                orders.forEach(order -> learn(shard, order.venueOrderId(), order));
            }
            then.run();
        });
    }

    private void report(Read read, List<VenueTrade> page, int from, Stops known) {
        final VenueShard shard = read.shard;
        if (!read.cursor.equals(cursor(shard.shardId()))) {
            // A new lease reads from its own start. Without the trades before it, this page could seem older than the
            // cell.
            read(read.nowNs, shard, read.then, read.failed);
            return;
        }
        for (int i = from; i < page.size(); i++) {
            final VenueTrade trade = page.get(i);
            if (!read.isUnreported(trade)) {
                continue;
            }
            final Owner owner = owner(shard, trade);
            final int next = i;
            if (owner == null) {
                session.query(read.nowNs, trade.venueOrderId(), shard, answer -> {
                    if (onOrder(read.nowNs, shard, trade.venueOrderId(), answer)) {
                        report(read, page, next, known);
                    } else if (answer.isUnreadable()) {
                        postpone(shard, trade);
                        report(read, page, next + 1, known);
                    } else {
                        read.failed.run();
                    }
                });
                return;
            }
            if (owner.id().orderId() != 0) {
                fromTheBeginning.remove(shard.shardId());
            } else if (known == Stops.UNREADABLE) {
                postpone(shard, trade);
                continue;
            } else if (isOfBefore(owner.id(), trade) && !read.reading.isComplete()) {
                continue; // the unreadable fill may be the cell's first
            } else if (known == Stops.MAYBE_LOST
                    && owner.origin() == FillOrigin.ORDER
                    && !isOfBefore(owner.id(), trade)) {
                stops.identifyLost(
                        shard,
                        page.subList(i, page.size()),
                        name -> attempt(shard, name),
                        () -> report(read, page, next, Stops.KNOWN),
                        read.failed);
                return;
            }
            if (!handOn(read, trade, owner, () -> report(read, page, next, known))) {
                return;
            }
        }
        onPageReported(read, page);
    }

    /** Returns false if the trade must wait for the retry. */
    private boolean handOn(Read read, VenueTrade trade, Owner owner, Runnable retry) {
        if (!isOfBefore(owner.id(), trade)) {
            if (owner.id().orderId() == 0 && !deposits.reportBefore(read.nowNs, read.shard, trade, retry)) {
                return false;
            }
            owners.learn(trade.venueOrderId(), new Owner(owner.id(), owner.origin(), true));
            sink.onTrade(owner.id(), trade.madeBy(owner.origin()));
            missed.onQueried(read.nowNs, owner.id(), trade.venueTimeNs());
        }
        read.cursor.onReported(trade);
        return true;
    }

    private void postpone(VenueShard shard, VenueTrade trade) {
        unreadable.onSkipped(
                new UnreadableItem(Kind.FILL, shard.symbol(), ""),
                "the order or stop of fill " + trade.tradeId() + " is unreadable");
    }

    private void onPageReported(Read read, List<VenueTrade> page) {
        final boolean isComplete = read.reading.isComplete();
        if (isComplete) {
            read.cursor.onRead(read.nowNs, read.shard, page);
        }
        if (!page.isEmpty() && page.size() + read.reading.skips() >= session.tradesAtOnce()) {
            readPage(read, isComplete ? read.cursor.next() : page.getLast().cursor() + 1);
        } else {
            read.reading.end();
            read.cursor.onLastPage();
            read.then.run();
        }
    }

    private boolean isOfBefore(AttemptId id, VenueTrade trade) {
        return trade.venueTimeNs() < sinceNs && fromTheBeginning.contains(id.shardId());
    }

    /** @return whether it is known now whose order it is */
    private boolean onOrder(long nowNs, VenueShard shard, long venueOrderId, VenueAnswer<VenueOrder> answer) {
        final OrderKey key = new OrderKey(shard.shardId(), venueOrderId);
        return switch (answer) {
            case VenueAnswer.Ok<VenueOrder>(var order) -> {
                unknownSinceNs.remove(key);
                learn(shard, venueOrderId, order);
                yield true;
            }
            case VenueAnswer.Refused<VenueOrder>(var code, var message) -> {
                if (code != session.unknownOrderCode()) {
                    yield false; // not connected, told to wait: that says nothing about the order
                }
                if (nowNs - unknownSinceNs.computeIfAbsent(key, _ -> nowNs) < UNKNOWN_NS) {
                    yield false; // the trades are read again
                }
                unknownSinceNs.remove(key);
                learn(venueOrderId, foreign(shard));
                yield true;
            }
            case VenueAnswer.Unknown<VenueOrder> unknown -> false;
        };
    }
}
