package io.lockstep.gatewayegress.account;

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
 * cannot recognise such a repetition, so a file records what this gateway has covered. That is conclusive only if its leases were
 * consecutive. After another gateway's lease nothing is read, and a missed transfer shows as a ledger difference.
 */
final class MissedTransfers implements BookingReader.Source {
    /**
     * @param sinceNs the start of this gateway's consecutive leases
     * @param untilNs the stream has reported all transfers until about then
     * @param streamed the latest of them
     */
    record Coverage(long epoch, long sinceNs, long untilNs, List<VenueTransfer> streamed) {}

    private static final Logger LOG = LoggerFactory.getLogger(MissedTransfers.class);

    /** How long a stream may be dead unnoticed, and how far an event's time may be from that in the history. */
    private static final long SLACK_NS = TimeUnit.MINUTES.toNanos(1);

    /** The history has a low rate limit. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(15);

    private static final int MAX_FAILURES = 3;

    private final VenueSession session;
    private final BooleanSupplier isTrading;
    private final Consumer<Coverage> store;
    private Coverage coverage;
    private long gapEndNs;
    private long nextReadNs;
    private int failures;
    private int generation;

    /** @param saved what the store was last given; null if nothing */
    MissedTransfers(
            VenueSession session, BooleanSupplier isTrading, @Nullable Coverage saved, Consumer<Coverage> store) {
        this.session = session;
        this.isTrading = isTrading;
        this.store = store;
        coverage = saved == null ? new Coverage(-1, 0, 0, List.of()) : saved;
    }

    /** The lease or the connection is new. */
    void onTakeover(long nowNs, long epoch) {
        generation++;
        gapEndNs = nowNs;
        if (epoch == coverage.epoch + 1) {
            save(new Coverage(epoch, coverage.sinceNs, coverage.untilNs, coverage.streamed));
        } else if (epoch != coverage.epoch) {
            save(new Coverage(epoch, nowNs, nowNs, List.of()));
        }
    }

    void onLeaseLost() {
        generation++;
        gapEndNs = 0;
    }

    /** To be called only while the lease is held. */
    void onStreamed(VenueTransfer transfer) {
        save(new Coverage(
                coverage.epoch,
                coverage.sinceNs,
                coverage.untilNs,
                Stream.concat(coverage.streamed.stream(), Stream.of(transfer))
                        .distinct()
                        .toList()));
    }

    @Override
    public void bookings(long nowNs, long ignoredFromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (!hasGap()) {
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
                Math.max(Math.max(coverage.sinceNs, coverage.untilNs - SLACK_NS), nowNs - BookingReader.LOOK_BACK_NS);
        session.transferHistory(nowNs, fromNs - 2 * SLACK_NS, answer -> {
            if (ofGeneration == generation && answer instanceof VenueAnswer.Ok<List<VenueTransfer>>(var history)) {
                final List<VenueTransfer> missed = new ArrayList<>(history);
                coverage.streamed.forEach(event -> removeMatch(missed, event));
                missed.removeIf(each -> each.venueTimeNs() < fromNs || each.venueTimeNs() > gapEndNs);
                closeGap();
                then.accept(new VenueAnswer.Ok<>(List.copyOf(missed)));
                return;
            }
            if (ofGeneration == generation && ++failures == MAX_FAILURES) {
                LOG.warn(
                        "cannot read the transfer history, so a transfer during the outage will show as a ledger difference");
                closeGap();
            }
            then.accept(postponed());
        });
    }

    /** The amounts may differ by a withdrawal's fee. */
    private static void removeMatch(List<VenueTransfer> history, VenueTransfer event) {
        final ToLongFunction<VenueTransfer> distanceNs = each -> Math.abs(each.venueTimeNs() - event.venueTimeNs());
        history.stream()
                .filter(each -> each.asset().equals(event.asset())
                        && (each.amountUnits() > 0) == (event.amountUnits() > 0)
                        && distanceNs.applyAsLong(each) <= SLACK_NS)
                .min(Comparator.<VenueTransfer, Boolean>comparing(each -> each.amountUnits() != event.amountUnits())
                        .thenComparingLong(distanceNs))
                .ifPresent(match -> history.removeIf(each -> each.transactionId() == match.transactionId()));
    }

    /** The coverage advances only with a later read, when the reports are in the log. */
    private void closeGap() {
        gapEndNs = 0;
        failures = 0;
    }

    private void cover(long nowNs) {
        save(new Coverage(
                coverage.epoch,
                coverage.sinceNs,
                nowNs,
                coverage.streamed.stream()
                        .filter(each -> each.venueTimeNs() >= nowNs - 2 * SLACK_NS)
                        .toList()));
    }

    private void save(Coverage next) {
        coverage = next;
        store.accept(next);
    }
}
