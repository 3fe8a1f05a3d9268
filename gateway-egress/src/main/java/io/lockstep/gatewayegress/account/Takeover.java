package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles an account after a new lease or connection: each shard's trades and open orders, then the bookings and holdings. A round
 * has no time limit, because each of its requests has one. The next round repeats only the shards that failed.
 */
final class Takeover {
    interface Listener {
        /**
         * It is called again some seconds later, unless the takeover is stopped.
         *
         * @param areBookingsRead whether all funding and transfers in these holdings are in the log
         */
        void onReconciled(Holdings holdings, boolean areBookingsRead);
    }

    private record AccountLists(Map<Integer, List<VenueTrade>> trades, List<ListedOrder> orders) {}

    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(3);

    /** No order depends on the bookings, so a stop does not wait for many pages of them. */
    private static final long BOOKINGS_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(2_500);

    /** With more shards, the lists of the whole account need fewer requests. */
    static final int ONE_BY_ONE = 8;

    private static final long NEVER = Long.MAX_VALUE;

    private final VenueSession session;
    private final TradeReader tradeReader;
    private final OpenOrders openOrders;
    private final AccountBooks books;
    private final HoldingsCheck holdings;
    private final Listener listener;
    private final Map<Integer, VenueShard> shardsLeft = new LinkedHashMap<>();
    private boolean isUnderWay;
    private boolean wasRateLimited;
    private boolean isRetryLogged;
    private int round;
    private int openSteps;
    private long nowNs;
    private long sinceNs;
    private long bookingsDeadlineNs = NEVER;

    Takeover(
            VenueSession session,
            TradeReader tradeReader,
            OpenOrders openOrders,
            AccountBooks books,
            HoldingsCheck holdings,
            Listener listener) {
        this.session = session;
        this.tradeReader = tradeReader;
        this.openOrders = openOrders;
        this.books = books;
        this.holdings = holdings;
        this.listener = listener;
    }

    /** Begins, as soon as the session is ready. */
    void begin(long newNowNs, Collection<VenueShard> shards) {
        nowNs = newNowNs;
        isRetryLogged = false;
        shardsLeft.clear();
        shards.forEach(shard -> shardsLeft.put(shard.shardId(), shard));
        beginRound();
    }

    /** Includes a new shard in the takeover that is under way, if any. */
    void add(VenueShard shard) {
        if (isUnderWay) {
            final boolean isReadingShards = !shardsLeft.isEmpty();
            shardsLeft.put(shard.shardId(), shard);
            if (isReadingShards && session.isReady()) {
                read(shard, round);
            } else {
                beginRound();
            }
        }
    }

    private void beginRound() {
        stop();
        isUnderWay = true;
        session.setTakingOver(true);
        wasRateLimited = false;
        sinceNs = nowNs;
        final int ofRound = round;
        if (session.isReady() && shardsLeft.isEmpty()) {
            readBookings(ofRound);
        } else if (session.isReady() && shardsLeft.size() > ONE_BY_ONE) {
            readAccount(List.copyOf(shardsLeft.values()), ofRound);
        } else if (session.isReady()) {
            List.copyOf(shardsLeft.values()).forEach(shard -> read(shard, ofRound));
        }
    }

    /** Responses to the current round are ignored from now on. */
    void stop() {
        isUnderWay = false;
        session.setTakingOver(false);
        round++;
        openSteps = 0;
        bookingsDeadlineNs = NEVER;
    }

    void poll(long newNowNs) {
        nowNs = newNowNs;
        if (nowNs >= bookingsDeadlineNs) {
            readHoldings(round, false);
        } else if (session.isHeldUp()) {
            sinceNs = nowNs;
            wasRateLimited = true;
        } else if (isUnderWay && openSteps == 0 && nowNs - sinceNs > RETRY_NS && session.isReady()) {
            logRetry();
            beginRound();
        }
    }

    private void logRetry() {
        if (wasRateLimited) {
            LOG.warn(
                    "could not reconcile an account's {} shards within the venue's rate limit; retrying. If this repeats,"
                            + " trade fewer shards from this IP address (ops/docs/operations/capacity.md#venue-rate-limits)",
                    shardsLeft.size());
        } else if (!isRetryLogged) {
            LOG.warn(
                    "could not reconcile an account, so its orders and stops wait; retrying. Shards left: {}",
                    shardsLeft.keySet());
        }
        isRetryLogged = true;
    }

    private void read(VenueShard shard, int ofRound) {
        openSteps++;
        tradeReader.read(nowNs, shard, () -> readOpenOrders(shard, ofRound), () -> endStep(ofRound));
    }

    private void readAccount(List<VenueShard> shards, int ofRound) {
        openSteps++;
        final long requestedNs = nowNs;
        final Consumer<VenueAnswer<AccountLists>> onLists = answer -> {
            if (!endStep(ofRound)) {
                return;
            }
            for (final VenueShard shard : shards) {
                if (answer instanceof VenueAnswer.Ok<AccountLists>(var lists)) {
                    openSteps++;
                    final List<VenueOrder> open = ListedOrder.of(shard, lists.orders);
                    tradeReader.onListed(
                            requestedNs,
                            shard,
                            lists.trades.getOrDefault(shard.shardId(), List.of()),
                            open,
                            () -> onOpenOrders(shard, ofRound, new VenueAnswer.Ok<>(open)),
                            () -> endStep(ofRound));
                } else {
                    read(shard, ofRound);
                }
            }
        };
        final UnreadableItems unreadable = books.unreadable();
        final Consumer<Map<Integer, List<VenueTrade>>> listOrders = trades -> session.accountOrders(
                nowNs,
                unreadable.whole(
                        Kind.OPEN_ORDER, VenueAnswer.map(orders -> new AccountLists(trades, orders), onLists)));
        session.accountTrades(
                nowNs,
                shards,
                tradeReader.completeNs(shards),
                unreadable.whole(Kind.FILL, VenueAnswer.onOk(listOrders, onLists)));
    }

    private void readOpenOrders(VenueShard shard, int ofRound) {
        openOrders.list(nowNs, shard, answer -> onOpenOrders(shard, ofRound, answer));
    }

    private void onOpenOrders(VenueShard shard, int ofRound, VenueAnswer<List<VenueOrder>> answer) {
        if (endStep(ofRound) && answer instanceof VenueAnswer.Ok<List<VenueOrder>>(var open)) {
            openOrders.compare(nowNs, shard, open);
            openSteps++;
            books.endedBackstops().read(nowNs, shard, open, () -> onShardRead(shard, ofRound), () -> endStep(ofRound));
        }
    }

    private void onShardRead(VenueShard shard, int ofRound) {
        if (endStep(ofRound)) {
            shardsLeft.remove(shard.shardId());
            if (shardsLeft.isEmpty()) {
                readBookings(ofRound);
            }
        }
    }

    private void readBookings(int ofRound) {
        openSteps++;
        bookingsDeadlineNs = nowNs + BOOKINGS_WAIT_NS;
        books.readBookings(nowNs, () -> readHoldings(ofRound, books.isComplete()), () -> {
            if (books.unreadable().affectsAny(Kind.BOOKING)) {
                readHoldings(ofRound, false);
            } else if (endBookings(ofRound)) {
                endStep(ofRound);
            }
        });
    }

    /** Returns whether the round still waited for them. */
    private boolean endBookings(int ofRound) {
        if (ofRound != round || bookingsDeadlineNs == NEVER) {
            return false;
        }
        bookingsDeadlineNs = NEVER;
        return true;
    }

    private void readHoldings(int ofRound, boolean areBookingsRead) {
        if (endBookings(ofRound)) {
            holdings.open(nowNs, answer -> {
                if (endStep(ofRound) && answer instanceof VenueAnswer.Ok<Holdings>(var held)) {
                    listener.onReconciled(held, areBookingsRead);
                }
            });
        }
    }

    /** Returns whether the step belongs to the current round. */
    private boolean endStep(int ofRound) {
        if (ofRound == round) {
            openSteps--;
        }
        return ofRound == round;
    }
}
