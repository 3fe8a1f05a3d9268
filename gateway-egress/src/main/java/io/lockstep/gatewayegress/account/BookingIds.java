package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recognises bookings that were read before, and gives each of those that share a venue's id an id of its own.
 *
 * <p>The first booking that is listed keeps the venue's id, under which logs up to 0.6.0 have it. The id of each further one depends
 * only on its rank, not on its amount. A gateway that reads the same bookings in another order therefore reports the same set of
 * ids, and the engine books none again. Logs contain these ids, so their derivation must never change.
 */
final class BookingIds {
    private static final int REMEMBERED = 10_000;

    private record Content(String symbol, String asset, long amountUnits) {}

    private final Map<Long, List<Content>> known = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, List<Content>> eldest) {
            return size() > REMEMBERED;
        }
    };

    void clear() {
        known.clear();
    }

    /** The booking with its id for the log, or nothing if it is known. */
    Optional<VenueBooking> ifNew(VenueBooking booking) {
        final long venueId = booking.transactionId();
        final List<Content> siblings = known.computeIfAbsent(venueId, _ -> new ArrayList<>(1));
        final Content content = new Content(symbol(booking), booking.asset(), booking.amountUnits());
        if (siblings.contains(content)) {
            return Optional.empty();
        }
        final int rank = siblings.size();
        siblings.add(content);
        return Optional.of(rank == 0 ? booking : withId(booking, VenueTransfer.listedId(venueId + " #" + rank)));
    }

    private static String symbol(VenueBooking booking) {
        return switch (booking) {
            case VenueFunding funding -> funding.symbol();
            case TradePayment payment -> payment.symbol();
            case VenueTransfer _ -> "";
        };
    }

    private static VenueBooking withId(VenueBooking booking, long id) {
        final long units = booking.amountUnits();
        final long timeNs = booking.venueTimeNs();
        return switch (booking) {
            case VenueFunding funding -> new VenueFunding(funding.symbol(), id, units, timeNs, booking.asset());
            case TradePayment payment -> new TradePayment(payment.symbol(), booking.asset(), id, units, timeNs);
            case VenueTransfer _ -> new VenueTransfer(booking.asset(), id, units, timeNs);
        };
    }
}
