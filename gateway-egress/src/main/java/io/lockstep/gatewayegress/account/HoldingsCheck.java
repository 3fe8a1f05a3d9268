package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests the account's holdings from the venue periodically, for the engine to compare with the ledger. Two seconds
 * after each request it reads all trades and bookings, so that everything in the holdings is in the log first.
 *
 * <p>If nothing was booked meanwhile and a second request returns the same, the holdings are <em>settled</em>: they must equal
 * the ledger now. Otherwise they are a <em>sample</em>, which must equal the ledger at some moment among the latest bookings.
 * If nothing has changed since the last settled holdings, nothing is read.
 */
final class HoldingsCheck {
    /** The account's trades and bookings at the venue. */
    interface Books {
        /** Reads all of them, one shard after another, then calls one of the callbacks. */
        void read(long nowNs, Runnable then, Runnable failed);

        /** Whether settled holdings must wait for another read. */
        boolean mayLackTransfers(long nowNs, Holdings settled);

        /** Whether the holdings may contain a sale that is not in the log yet. */
        boolean hasWaitingSales();

        /** After a restore, exits wait for the comparison with the ledger. */
        boolean isRecovering();

        int shardCount();
    }

    /** Takes holdings whose trades and bookings are all in the log. */
    interface Sink {
        /** The account is at rest. */
        void onSettled(Holdings holdings, long timeNs);

        /** @param uncertainBookings this many of the latest bookings may be missing from the holdings */
        void onSample(Holdings holdings, long uncertainBookings, long timeNs);
    }

    private static final long MIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** Leaves time for each shard's query, and keeps these queries to a third of Binance spot's request weight. */
    private static final long INTERVAL_PER_SHARD_NS = TimeUnit.MILLISECONDS.toNanos(600);

    /** A venue may tell a trade so long after it changed a balance. */
    static final long SETTLES_WITHIN_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(8);

    private final VenueSession session;
    private final UnreadableItems unreadable;
    private final LongSupplier booked;
    private final Books books;
    private final Consumer<Holdings> seen;
    private final Sink sink;
    private @Nullable Holdings before;
    private @Nullable Holdings compared;
    private long bookedWhenCompared;
    private int round;
    private long startedNs;
    private long bookedBefore;
    private boolean isReading;

    /** Other fills overtake a waiting sale, so the ledger may never equal holdings of that time. */
    private boolean hasSaleWaited;

    /** The count of bookings that are certainly in the next holdings, and in the current ones. */
    private long certainInNext;

    private long certain;

    /**
     * Nothing was asked yet.
     *
     * @param booked how many trades and bookings were handed on
     * @param seen takes every answer
     * @param sink takes those that can be compared
     */
    HoldingsCheck(
            VenueSession session,
            UnreadableItems unreadable,
            LongSupplier booked,
            Books books,
            Consumer<Holdings> seen,
            Sink sink) {
        this.session = session;
        this.unreadable = unreadable;
        this.booked = booked;
        this.books = books;
        this.seen = seen;
        this.sink = sink;
    }

    /** Forgets what was under way, and begins anew some seconds later. */
    void restart(long nowNs) {
        round++;
        before = null;
        compared = null;
        isReading = false;
        startedNs = nowNs - intervalNs() + SETTLES_WITHIN_NS;
        certainInNext = booked.getAsLong();
    }

    /** Asks once, where nothing happens: before orders are sent. */
    void open(long nowNs, Consumer<VenueAnswer<Holdings>> then) {
        Holdings.query(
                nowNs,
                session,
                unreadable,
                VenueAnswer.map(
                        holdings -> {
                            seen.accept(holdings);
                            return holdings;
                        },
                        then));
    }

    /** To be called while orders are sent: everything that was open is known. */
    void poll(long nowNs) {
        hasSaleWaited |= books.hasWaitingSales();
        if (session.isHeldUp()) {
            return;
        }
        final long elapsedNs = nowNs - startedNs;
        if (elapsedNs > intervalNs() && !isReading) {
            begin(nowNs);
            return;
        }
        if (elapsedNs <= intervalNs() - SETTLES_WITHIN_NS) {
            certainInNext = booked.getAsLong();
        }
        if (before != null && !isReading && elapsedNs > SETTLES_WITHIN_NS && elapsedNs < GIVE_UP_NS) {
            isReading = true;
            final int thisRound = round;
            final Holdings first = before;
            books.read(nowNs, () -> onBooksRead(nowNs, thisRound, first), () -> endReading(thisRound));
        }
    }

    private long intervalNs() {
        return Math.max(MIN_INTERVAL_NS, books.shardCount() * INTERVAL_PER_SHARD_NS);
    }

    private void begin(long nowNs) {
        round++;
        before = null;
        isReading = false;
        startedNs = nowNs;
        hasSaleWaited = false;
        bookedBefore = booked.getAsLong();
        certain = certainInNext;
        ask(nowNs, round, this::look);
    }

    private void look(Holdings holdings) {
        final boolean isUnchanged =
                compared != null && compared.isSame(holdings) && booked.getAsLong() == bookedWhenCompared;
        if (isUnchanged && mayCompare()) {
            sink.onSettled(holdings, startedNs);
        } else {
            before = holdings;
        }
    }

    private void onBooksRead(long nowNs, int ofRound, Holdings first) {
        if (ofRound != round) {
            return;
        }
        if (booked.getAsLong() != bookedBefore) {
            endReading(ofRound);
            sample(first);
            return;
        }
        ask(nowNs, ofRound, second -> {
            if (booked.getAsLong() == bookedBefore && second.isSame(first)) {
                settle(nowNs, second);
            } else {
                sample(first);
            }
        });
    }

    private boolean mayCompare() {
        return !hasSaleWaited && !books.hasWaitingSales();
    }

    private void settle(long nowNs, Holdings holdings) {
        if (!mayCompare()) {
            return;
        }
        if (!books.mayLackTransfers(nowNs, holdings)) {
            compared = holdings;
            bookedWhenCompared = bookedBefore;
            sink.onSettled(holdings, nowNs);
        } else if (books.isRecovering()) {
            restart(nowNs);
        }
    }

    private void sample(Holdings holdings) {
        if (mayCompare() && session.reportsAllFills()) {
            sink.onSample(holdings, booked.getAsLong() - certain, startedNs);
        }
    }

    private void ask(long nowNs, int ofRound, Consumer<Holdings> then) {
        Holdings.query(nowNs, session, unreadable, answer -> {
            endReading(ofRound);
            if (ofRound == round && answer instanceof VenueAnswer.Ok<Holdings>(var holdings)) {
                seen.accept(holdings);
                then.accept(holdings);
            }
        });
    }

    /** At a slow venue, reading takes longer than the interval. The next round waits for this call. */
    private void endReading(int ofRound) {
        if (ofRound == round) {
            isReading = false;
            before = null;
        }
    }
}
