package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads what the venue booked on the account beside trades, and hands on what is new.
 *
 * <p>What was handed on under an earlier lease is not known here: it is handed on again, and the engine knows it by its
 * number. The engine remembers a bounded number of them. Without its bookmark, a new lease therefore reports only the latest
 * bookings of the last days, and older ones show as a difference.
 */
final class BookingReader {
    /** The venue, as far as it is needed here. */
    interface Source {
        void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then);
    }

    /** How many are handed on again under a new lease; the engine remembers 512 or more. */
    static final int FIRST = 256;

    /** By itself; it is read besides whenever holdings are to be compared. */
    static final long READ_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);

    static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(5);
    static final long LOOK_BACK_NS = TimeUnit.DAYS.toNanos(7);

    /** A venue may list a booking so long after its time. */
    static final long LATE_NS = TimeUnit.MINUTES.toNanos(2);

    /** The venues keep three months. */
    static final long HISTORY_NS = TimeUnit.DAYS.toNanos(88);

    private final Source source;
    private final Consumer<VenueBooking> sink;
    private final BookingIds known = new BookingIds();

    /** Read, but not handed on yet. */
    private final Queue<VenueBooking> unreported = new ArrayDeque<>();

    private final List<Runnable> afterRead = new ArrayList<>();

    private int lease;
    private boolean isFirstOfLease;
    private boolean isAsking;
    private long fromNs;
    private long nextNs;

    /** When the latest read that has ended began. */
    private long lastReadNs;

    BookingReader(Source source, Consumer<VenueBooking> sink) {
        this.source = source;
        this.sink = sink;
    }

    /** A new lease: begins anew, and at once. Answers to what was asked before count for nothing. */
    void onLease(long nowNs) {
        lease++;
        isFirstOfLease = true;
        isAsking = false;
        known.clear();
        unreported.clear();
        lastReadNs = 0;
        fromNs = nowNs - LOOK_BACK_NS;
        nextNs = nowNs;
    }

    /** Follows {@link #onLease} if the log is known to have all bookings until this time. */
    void resumeAt(long nowNs, long completeNs) {
        isFirstOfLease = false;
        fromNs = Math.max(completeNs - LATE_NS, nowNs - HISTORY_NS);
    }

    /** Follows {@link #onLease} with the latest bookings in the log. */
    void onLogged(List<VenueTransfer> latest) {
        known.onLogged(latest);
    }

    /** The venue says that there is something new; it may list it some moments later. */
    void onBooked(long nowNs) {
        nextNs = Math.min(nextNs, nowNs + ASK_AGAIN_NS);
    }

    /** To be called while the lease is held. */
    void poll(long nowNs) {
        if (!isAsking && nowNs >= nextNs) {
            read(nowNs, () -> {}, () -> {});
        }
    }

    /** Reads now, then calls one of the callbacks unless the lease changes. It fails while another read is in progress. */
    void read(long nowNs, Runnable then, Runnable failed) {
        final Runnable handOnAll = () -> {
            handOn(_ -> true);
            then.run();
        };
        query(nowNs, handOnAll, failed);
    }

    /**
     * Hands on the oldest bookings while they match, and leaves the others to the next read.
     *
     * @return false if the venue must be read first. The retry follows that read, even if it fails
     */
    boolean handOnOldest(long nowNs, Predicate<VenueBooking> matches, Runnable retry) {
        if (lastReadNs >= nowNs) {
            handOn(matches);
            return true;
        }
        afterRead.add(retry);
        query(nowNs, () -> onBooked(nowNs), () -> {});
        return false;
    }

    /** @param isOneQueryEnough even if it has failed. Otherwise the time for a late listing must have passed */
    boolean hasDepositsUntil(long timeNs, boolean isOneQueryEnough) {
        return timeNs < (isOneQueryEnough ? lastReadNs : fromNs)
                && unreported.stream().noneMatch(each -> each.venueTimeNs() <= timeNs && each.amountUnits() > 0);
    }

    private void query(long nowNs, Runnable then, Runnable failed) {
        if (isAsking) {
            failed.run();
            return;
        }
        isAsking = true;
        nextNs = nowNs + ASK_AGAIN_NS;
        final int askedUnder = lease;
        source.bookings(nowNs, fromNs, answer -> {
            if (askedUnder == lease) {
                isAsking = false;
                lastReadNs = Math.max(lastReadNs, nowNs);
                if (answer instanceof VenueAnswer.Ok<List<VenueBooking>>(var bookings)) {
                    nextNs = nowNs + READ_AGAIN_NS;
                    fromNs = Math.max(fromNs, nowNs - LATE_NS);
                    addNew(bookings);
                    then.run();
                } else {
                    failed.run();
                }
            }
            final List<Runnable> retries = List.copyOf(afterRead);
            afterRead.clear();
            retries.forEach(Runnable::run);
        });
    }

    private void handOn(Predicate<VenueBooking> matches) {
        while (!unreported.isEmpty() && matches.test(unreported.element())) {
            sink.accept(unreported.remove());
        }
    }

    private void addNew(List<VenueBooking> bookings) {
        final List<VenueBooking> found = new ArrayList<>();
        for (final VenueBooking booking : bookings) {
            known.ifNew(booking).ifPresent(found::add);
        }
        final int from = isFirstOfLease ? Math.max(0, found.size() - FIRST) : 0;
        isFirstOfLease = false;
        unreported.addAll(found.subList(from, found.size()));
    }
}
