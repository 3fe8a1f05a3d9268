package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The attempts whose outcome is unknown. Each is queried until the venue reports its state, or until its absence is proven: the receive
 * window and a margin have passed, the venue has several times not known it, and none of the account's trades belongs to it. Nothing is
 * guessed and nothing is sent again.
 */
final class Doubts {
    /** Queries the venue, and reports the results. */
    interface Investigation {
        boolean isPossible();

        /** Queries the order. */
        void query(long nowNs, AttemptId id);

        /** Reads the account's trades on the attempt's shard into the log, and then calls one of the two callbacks. */
        void readTrades(long nowNs, AttemptId id, Runnable then, Runnable failed);

        /** The same for an order that the venue has. Its report may complete an unreadable fill. */
        default void readTrades(long nowNs, AttemptId id, VenueOrder order, Runnable then, Runnable failed) {
            readTrades(nowNs, id, then, failed);
        }

        /** Whether an unreadable fill may belong to the order. The engine would then order that quantity again. */
        default boolean lacksFills(AttemptId id, VenueOrder order) {
            return false;
        }

        /** The venue has the order, and its trades are in the log. */
        void found(AttemptId id, VenueOrder order);

        /** It is proven that the venue does not have the order. */
        void absent(AttemptId id);
    }

    private static final class Doubt {
        private final AttemptId id;
        private final long number;
        private final long deadlineNs;

        /** The sort key of {@link Doubts#waiting}, so it changes only outside that set. */
        private long queryAtNs;

        private int unknowns;
        private boolean hasTraded;

        private Doubt(AttemptId id, long number, long deadlineNs) {
            this.id = id;
            this.number = number;
            this.deadlineNs = deadlineNs;
        }
    }

    /**
     * Many attempts are in doubt when the venue is slow. Each costs a query and a REST request, so investigating all at once would keep
     * the venue too slow to answer any.
     */
    static final int MAX_ACTIVE = 32;

    private static final int UNKNOWNS_NEEDED = 3;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long NO_ANSWER_NS = TimeUnit.SECONDS.toNanos(5);

    private final long absenceMarginNs;
    private final int unknownOrderCode;
    private final Investigation investigation;
    private final Map<AttemptId, Doubt> doubts = new LinkedHashMap<>();

    /** Those with a query or a read of trades in progress, oldest first. */
    private final List<Doubt> active = new ArrayList<>();

    /** All others. The longest overdue is first, so attempts that never settle cannot starve the rest. */
    private final NavigableSet<Doubt> waiting = new TreeSet<>(
            Comparator.<Doubt>comparingLong(doubt -> doubt.queryAtNs).thenComparingLong(doubt -> doubt.number));

    private long added;

    /** @param absenceMarginNs how long after the receive window a request may still arrive at the venue */
    Doubts(long absenceMarginNs, int unknownOrderCode, Investigation investigation) {
        this.absenceMarginNs = absenceMarginNs;
        this.unknownOrderCode = unknownOrderCode;
        this.investigation = investigation;
    }

    /** @param deadlineNs the end of its receive window */
    void add(AttemptId id, long deadlineNs) {
        if (!doubts.containsKey(id)) {
            final Doubt doubt = new Doubt(id, added++, deadlineNs);
            doubts.put(id, doubt);
            waiting.add(doubt);
        }
    }

    /** An attempt that has traded is not absent, whatever the venue reports about the order. */
    void onTrade(AttemptId id) {
        final Doubt doubt = doubts.get(id);
        if (doubt != null) {
            doubt.hasTraded = true;
        }
    }

    /** After a new lease, the engine lists the attempts in doubt again. */
    void clear() {
        doubts.clear();
        active.clear();
        waiting.clear();
    }

    boolean contains(AttemptId id) {
        return doubts.containsKey(id);
    }

    int size() {
        return doubts.size();
    }

    /** A view. */
    Set<AttemptId> ids() {
        return Collections.unmodifiableSet(doubts.keySet());
    }

    void onTimer(long nowNs) {
        if (doubts.isEmpty() || !investigation.isPossible()) {
            return;
        }
        while (!active.isEmpty() && nowNs >= active.getFirst().queryAtNs) {
            waiting.add(active.removeFirst());
        }
        while (active.size() < MAX_ACTIVE && !waiting.isEmpty() && nowNs >= waiting.first().queryAtNs) {
            final Doubt doubt = waiting.first();
            activate(nowNs, doubt);
            investigation.query(nowNs, doubt.id);
        }
    }

    /** Takes the response to a query. */
    void onAnswer(long nowNs, AttemptId id, VenueAnswer<VenueOrder> answer) {
        final Doubt doubt = doubts.get(id);
        if (doubt == null) {
            return;
        }
        retryLater(nowNs, doubt);
        switch (answer) {
            case VenueAnswer.Ok<VenueOrder>(var order) -> settleWith(nowNs, doubt, order);
            case VenueAnswer.Refused<VenueOrder>(var code, var message) -> {
                if (code == unknownOrderCode) {
                    doubt.unknowns++;
                    proveAbsence(nowNs, doubt);
                }
            }
            case VenueAnswer.Unknown<VenueOrder> unknown -> {}
        }
    }

    private void settleWith(long nowNs, Doubt doubt, VenueOrder order) {
        activate(nowNs, doubt);
        final Runnable settle = () -> {
            if (!investigation.lacksFills(doubt.id, order) && remove(doubt)) {
                investigation.found(doubt.id, order);
            }
        };
        investigation.readTrades(nowNs, doubt.id, order, settle, () -> retryLater(nowNs, doubt));
    }

    private void proveAbsence(long nowNs, Doubt doubt) {
        if (doubt.unknowns < UNKNOWNS_NEEDED || nowNs < doubt.deadlineNs + absenceMarginNs) {
            return;
        }
        activate(nowNs, doubt);
        final Runnable settle = () -> {
            if (doubt.hasTraded) {
                retryLater(nowNs, doubt);
            } else if (remove(doubt)) {
                investigation.absent(doubt.id);
            }
        };
        investigation.readTrades(nowNs, doubt.id, settle, () -> retryLater(nowNs, doubt));
    }

    private void activate(long nowNs, Doubt doubt) {
        unschedule(doubt);
        doubt.queryAtNs = nowNs + NO_ANSWER_NS;
        active.add(doubt);
    }

    /** Does nothing if the doubt was settled or cleared meanwhile. */
    private void retryLater(long nowNs, Doubt doubt) {
        if (unschedule(doubt)) {
            doubt.queryAtNs = nowNs + RETRY_NS;
            waiting.add(doubt);
        }
    }

    private boolean remove(Doubt doubt) {
        unschedule(doubt);
        return doubts.remove(doubt.id, doubt);
    }

    private boolean unschedule(Doubt doubt) {
        return active.remove(doubt) || waiting.remove(doubt);
    }
}
