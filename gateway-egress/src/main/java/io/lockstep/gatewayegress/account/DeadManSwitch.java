package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The venue's own last resort: it cancels a symbol's orders when nobody has told it for a while that somebody watches
 * them. Who holds the lease tells it, for each symbol with orders, three times within each countdown; whoever does not hold
 * it tells nothing. When it fires, the cancels come as any others do. It is off for a symbol with a backstop that it might cancel.
 */
final class DeadManSwitch {
    /** How often it is told within a countdown, so that two of the words may be lost. */
    static final int WORDS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(DeadManSwitch.class);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TRY_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** Further countdowns that an earlier lease may have left are stopped later, which leaves the rate limit to the takeover. */
    private static final int AT_ONCE = 8;

    /** A symbol's countdown. */
    private static final class Countdown {
        private final VenueShard shard;
        private long neededNs;
        private long nextNs;
        private long notBeforeNs;
        private boolean isSet;
        private boolean isAsking;

        private Countdown(VenueShard shard) {
            this.shard = shard;
        }
    }

    private final VenueSession session;
    private final Map<Integer, VenueShard> shards;
    private final long countdownNs;
    private final long everyNs;
    private long dueNs;
    private final Set<String> symbolsWithStops = new HashSet<>();
    private final Map<String, Countdown> byScope = new TreeMap<>();

    /** A copy of its values, which a callback cannot change during a poll. */
    private List<Countdown> countdowns = List.of();

    /** @param countdownNs 0 is none */
    DeadManSwitch(VenueSession session, Map<Integer, VenueShard> shards, long countdownNs) {
        this.shards = shards;
        this.session = session;
        this.countdownNs = session.hasDeadManSwitch() ? Math.min(countdownNs, session.maxCountdownNs()) : 0;
        everyNs = this.countdownNs / WORDS;
    }

    /** A new lease, or none: what was set before is not known here. */
    void reset() {
        byScope.clear();
        countdowns = List.of();
    }

    /** A market order does not rest, and a countdown for each would use up the rate limit when many stops trigger. */
    void onPlace(long nowNs, PlaceRequest request) {
        if (request.type() != OrderType.MARKET) {
            need(nowNs, request.id());
        }
    }

    /** An order is at the venue, or on its way there. */
    private void need(long nowNs, AttemptId id) {
        final VenueShard shard = shards.get(id.shardId());
        if (countdownNs == 0 || shard == null || (id.isStop() && session.countdownSparesStops())) {
            return;
        }
        Countdown countdown = byScope.get(session.countdownScope(shard));
        if (countdown == null) {
            countdown = new Countdown(shard);
            countdown.notBeforeNs = id.isStop() && byScope.size() >= AT_ONCE ? nowNs + everyNs / 2 : 0;
            byScope.put(session.countdownScope(shard), countdown);
            countdowns = List.copyOf(byScope.values());
        }
        if (id.isStop()) {
            symbolsWithStops.add(shard.symbol());
            countdown.isSet |=
                    countdown.nextNs == 0 && !countdown.isAsking; // an earlier lease may have left it running
            return;
        }
        countdown.neededNs = nowNs;
        if (!countdown.isSet) {
            dueNs = nowNs;
        }
    }

    /** Tells the venue what it must be told; to be called while the lease is held. */
    void poll(long nowNs, Set<AttemptId> onBook) {
        if (countdownNs == 0 || nowNs < dueNs || !session.isReady()) {
            return;
        }
        if (!onBook.isEmpty()) {
            onBook.forEach(id -> need(nowNs, id));
        }
        dueNs = nowNs + LOOK_NS;
        final List<Countdown> current = countdowns;
        for (int i = 0; i < current.size(); i++) {
            final Countdown each = current.get(i);
            if (!each.isAsking && nowNs >= each.notBeforeNs) {
                poll(nowNs, each);
            }
        }
        symbolsWithStops.clear();
    }

    private void poll(long nowNs, Countdown symbol) {
        final boolean isNeeded = nowNs - symbol.neededNs < everyNs && !symbolsWithStops.contains(symbol.shard.symbol());
        if (isNeeded && nowNs >= symbol.nextNs) {
            symbol.nextNs = nowNs + everyNs;
            tell(nowNs, symbol, countdownNs);
        } else if (!isNeeded && symbol.isSet) {
            tell(nowNs, symbol, 0);
        }
    }

    /** The lease is given back in good order: what is open may stay. */
    void release(long nowNs) {
        for (final Countdown each : countdowns) {
            if (each.isSet && session.isReady()) {
                tell(nowNs, each, 0);
            }
        }
        reset();
    }

    private void tell(long nowNs, Countdown symbol, long lengthNs) {
        symbol.isAsking = true;
        session.countDown(nowNs, symbol.shard, lengthNs, answer -> {
            symbol.isAsking = false;
            final boolean isTold = answer instanceof VenueAnswer.Ok<Long>;
            symbol.isSet = !isTold || lengthNs > 0; // without an answer it may be set
            if (!isTold) {
                LOG.warn("{}: could not renew the venue's dead-man switch: {}", symbol.shard.symbol(), answer);
                symbol.notBeforeNs = nowNs + TRY_AGAIN_NS;
            }
            if (!isTold || lengthNs == 0) {
                symbol.nextNs = nowNs;
            }
        });
    }
}
