package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles an account after a new lease or connection: for each shard the trades since the last known one, then the open orders.
 * A round that loses a response is repeated, and late responses to it are ignored. A round that ran into the venue's rate limit is
 * repeated only for the shards that are left, because all of them would run into it again.
 */
final class Takeover {
    interface Listener {
        /** What lies on the book, now that all trades are told. */
        void onOpenOrders(VenueShard shard, List<VenueOrder> open);

        /** Everything was asked and answered; it begins anew some seconds later unless it is stopped. */
        void onThrough();
    }

    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);

    /** A round that is not through by then has lost an answer; what waits for the venue's limits is not lost. */
    private static final long AGAIN_NS = TimeUnit.SECONDS.toNanos(3);

    private final VenueSession session;
    private final TradeReader tradeReader;
    private final Collection<VenueShard> shards;
    private final Listener listener;
    private final Set<Integer> shardsLeft = new HashSet<>();
    private boolean isUnderWay;
    private boolean wasRateLimited;
    private int round;
    private long sinceNs;

    /** @param shards the account's, live */
    Takeover(VenueSession session, TradeReader tradeReader, Collection<VenueShard> shards, Listener listener) {
        this.session = session;
        this.tradeReader = tradeReader;
        this.shards = shards;
        this.listener = listener;
    }

    /** Begins, as soon as the session is ready. */
    void begin(long nowNs) {
        shardsLeft.clear();
        shards.forEach(shard -> shardsLeft.add(shard.shardId()));
        beginRound(nowNs);
    }

    private void beginRound(long nowNs) {
        isUnderWay = true;
        wasRateLimited = false;
        sinceNs = nowNs;
        round++;
        if (!session.isReady()) {
            return;
        }
        if (shardsLeft.isEmpty()) {
            end();
        }
        final int thisRound = round;
        for (final VenueShard shard : List.copyOf(shards)) {
            if (shardsLeft.contains(shard.shardId())) {
                tradeReader.read(nowNs, shard, () -> readOpenOrders(nowNs, shard, thisRound));
            }
        }
    }

    /** It is over, or given up. */
    void stop() {
        isUnderWay = false;
        round++;
    }

    void poll(long nowNs) {
        if (session.isHeldUp()) {
            sinceNs = nowNs;
            wasRateLimited = true;
        } else if (isUnderWay && nowNs - sinceNs > AGAIN_NS) {
            if (wasRateLimited) {
                LOG.warn(
                        "could not reconcile an account's {} shards within the venue's rate limit; retrying. If this repeats,"
                                + " trade fewer shards from this IP address (ops/docs/operations/capacity.md#venue-rate-limits)",
                        shards.size());
                beginRound(nowNs);
            } else {
                begin(nowNs);
            }
        }
    }

    private void readOpenOrders(long nowNs, VenueShard shard, int ofRound) {
        session.openOrdersAndStops(nowNs, shard, answer -> {
            if (ofRound == round && isUnderWay && answer instanceof VenueAnswer.Ok<List<VenueOrder>>(var open)) {
                listener.onOpenOrders(shard, open);
                if (shardsLeft.remove(shard.shardId()) && shardsLeft.isEmpty()) {
                    end();
                }
            }
        });
    }

    private void end() {
        listener.onThrough();
    }

    /** Which round is under way, or was the last. */
    int round() {
        return round;
    }
}
