package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the transfers that occurred while no stream reported them, at a venue whose history and stream use different ids. The engine
 * cannot recognise such a repetition, so its bookmark lists the latest transfers. Without a bookmark, only the outages within
 * this lease are read.
 */
final class MissedTransfers implements BookingReader.Source {
    /**
     * @param sinceNs earlier transfers may be in the log, although they are not listed here
     * @param untilNs the stream has reported all transfers until about then
     * @param streamed the latest of them
     */
    record Coverage(long sinceNs, long untilNs, List<VenueTransfer> streamed) {}

    private static final Logger LOG = LoggerFactory.getLogger(MissedTransfers.class);

    /** How long a stream may be dead unnoticed, and how far an event's time may be from that in the history. */
    private static final long SLACK_NS = TimeUnit.MINUTES.toNanos(1);

    /** How far back the history is searched for an event that a connected stream has lost. */
    private static final long LOST_EVENTS_NS = TimeUnit.HOURS.toNanos(1);

    /** The history has a low rate limit. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(15);

    /** With the pauses, this outlasts a rate limit's minute, a clock correction, and a first ban of two minutes. */
    private static final int MAX_FAILURES = 12;

    private final VenueSession session;
    private final BooleanSupplier isTrading;
    private final BookingReader.Source others;
    private final UnreadableItems unreadable;
    private Coverage coverage = new Coverage(0, 0, List.of());
    private long gapEndNs;
    private long nextReadNs;
    private int failures;
    private int generation;

    /** @param others lists the bookings that the stream does not report as transfers */
    MissedTransfers(
            VenueSession session, BooleanSupplier isTrading, BookingReader.Source others, UnreadableItems unreadable) {
        this.unreadable = unreadable;
        this.session = session;
        this.isTrading = isTrading;
        this.others = others;
    }

    /** In a recovery, stops wait for the comparison with the ledger, so the history is read without a pause. */
    void onLease(long nowNs, @Nullable HistoryMark mark) {
        nextReadNs = mark != null && mark.isRecovering() ? 0 : nextReadNs;
        coverage = mark == null
                ? new Coverage(nowNs, nowNs, List.of())
                : new Coverage(
                        mark.transfersSinceNs(),
                        mark.comparedNs(),
                        mark.transfers().stream()
                                .filter(each -> (each.transactionId() & VenueTransfer.STREAMED) != 0)
                                .toList());
    }

    /** The lease or the connection is new. */
    void onTakeover(long nowNs) {
        generation++;
        gapEndNs = nowNs;
    }

    /** The stream may have lost events in this period. */
    void onEventsLost(long fromNs, long nowNs) {
        final long untilNs = Math.min(coverage.untilNs, Math.max(fromNs, nowNs - LOST_EVENTS_NS));
        coverage = new Coverage(coverage.sinceNs, untilNs, coverage.streamed);
        gapEndNs = nowNs;
    }

    void endPause() {
        nextReadNs = 0;
    }

    /** The pause after a failure stays, so that the retries outlast a ban. */
    void endPauseUnlessFailing() {
        if (failures == 0) {
            endPause();
        }
    }

    void onLeaseLost() {
        generation++;
        gapEndNs = 0;
    }

    /** To be called only while the lease is held. */
    void onStreamed(VenueTransfer transfer) {
        coverage = new Coverage(
                coverage.sinceNs,
                coverage.untilNs,
                Stream.concat(coverage.streamed.stream(), Stream.of(transfer))
                        .distinct()
                        .toList());
    }

    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        // The transfers come last, because a failure after them would lose them.
        final Consumer<List<VenueBooking>> addTransfers = listed -> transfers(
                nowNs,
                VenueAnswer.map(
                        missed -> Stream.concat(listed.stream(), missed.stream())
                                .sorted(Comparator.comparingLong(VenueBooking::venueTimeNs))
                                .toList(),
                        then));
        final int ofGeneration = generation;
        others.bookings(
                nowNs,
                fromNs,
                answer -> VenueAnswer.onOk(addTransfers, then)
                        .accept(
                                ofGeneration == generation
                                        ? answer
                                        : new VenueAnswer.Unknown<>("the connection has changed")));
    }

    private void transfers(long nowNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (!hasGap()) {
            unreadable.begin(Kind.TRANSFER).end();
            if (isTrading.getAsBoolean() && nowNs - coverage.untilNs >= SLACK_NS) {
                cover(nowNs);
            }
            then.accept(new VenueAnswer.Ok<>(List.of()));
        } else if (nowNs < nextReadNs) {
            then.accept(postponed());
        } else {
            read(nowNs, then);
        }
    }

    /** The comparison with the ledger waits for the history, but a takeover does not. */
    private VenueAnswer<List<VenueBooking>> postponed() {
        return isTrading.getAsBoolean()
                ? new VenueAnswer.Unknown<>("the transfer history is not read yet")
                : new VenueAnswer.Ok<>(List.of());
    }

    boolean hasGap() {
        return gapEndNs > coverage.sinceNs;
    }

    private void read(long nowNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        nextReadNs = nowNs + PAUSE_NS;
        final int ofGeneration = generation;
        final long fromNs =
                Math.max(Math.max(coverage.sinceNs, coverage.untilNs - SLACK_NS), nowNs - BookingReader.HISTORY_NS);
        session.transferHistory(nowNs, fromNs - 2 * SLACK_NS, unreadable.whole(Kind.TRANSFER, answer -> {
            if (ofGeneration == generation && answer instanceof VenueAnswer.Ok<List<VenueTransfer>>(var history)) {
                final List<VenueTransfer> missed = new ArrayList<>(history);
                final List<VenueTransfer> unmatched = new ArrayList<>(coverage.streamed);
                unmatched.removeIf(event -> removeMatch(missed, event, true));
                // The history need not have a later event, which would then take the place of another transfer.
                unmatched.removeIf(event -> event.venueTimeNs() > gapEndNs);
                unmatched.forEach(event -> removeMatch(missed, event, false));
                missed.removeIf(each -> each.venueTimeNs() < fromNs || each.venueTimeNs() > gapEndNs);
                closeGap();
                then.accept(new VenueAnswer.Ok<>(List.copyOf(missed)));
                return;
            }
            if (ofGeneration == generation && !answer.isUnreadable() && ++failures == MAX_FAILURES) {
                LOG.warn(
                        "cannot read the transfer history, so a transfer during the outage will show as a ledger difference");
                closeGap();
            }
            then.accept(postponed());
        }));
    }

    /** @param isExact false accepts another amount, because that of a withdrawal may differ by its fee */
    private static boolean removeMatch(List<VenueTransfer> history, VenueTransfer event, boolean isExact) {
        final ToLongFunction<VenueTransfer> distanceNs = each -> Math.abs(each.venueTimeNs() - event.venueTimeNs());
        return history.stream()
                .filter(each -> each.asset().equals(event.asset())
                        && (isExact
                                ? each.amountUnits() == event.amountUnits()
                                : (each.amountUnits() > 0) == (event.amountUnits() > 0))
                        && distanceNs.applyAsLong(each) <= SLACK_NS)
                .min(Comparator.comparingLong(distanceNs))
                .map(match -> history.removeIf(each -> each.transactionId() == match.transactionId()))
                .isPresent();
    }

    /** The coverage advances only with a later read, when the reports are in the log. */
    private void closeGap() {
        gapEndNs = 0;
        failures = 0;
    }

    private void cover(long nowNs) {
        coverage = new Coverage(
                coverage.sinceNs,
                nowNs,
                coverage.streamed.stream()
                        .filter(each -> each.venueTimeNs() >= nowNs - LOST_EVENTS_NS - 2 * SLACK_NS)
                        .toList());
    }
}
