package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.outbox.LeaseBookmarkDecoder;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.statemachine.engine.venue.Bookmark;
import java.util.ArrayList;
import java.util.List;

/** The engine's record of how far the log has an account's history. The message {@code LeaseBookmark} describes the times. */
record HistoryMark(
        long epoch,
        long sinceNs,
        long comparedNs,
        long fillsNs,
        long bookedNs,
        boolean isRecovering,
        List<VenueTransfer> transfers) {
    static HistoryMark of(LeaseBookmarkDecoder m) {
        final List<VenueTransfer> transfers = new ArrayList<>();
        m.transfers()
                .forEach(each -> transfers.add(
                        new VenueTransfer(each.asset(), each.transactionId(), each.amountUnits(), each.venueTimeNs())));
        return new HistoryMark(
                m.epoch(), m.sinceNs(), m.comparedNs(), m.fillsNs(), m.bookedNs(), m.isRecovering() != 0, transfers);
    }

    /** From when on {@link #transfers} is complete. */
    long transfersSinceNs() {
        return transfers.size() < Bookmark.TRANSFERS
                ? sinceNs
                : Math.max(sinceNs, transfers.getFirst().venueTimeNs());
    }
}
