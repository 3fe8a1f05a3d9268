package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Recognises bookings that were read before, and gives each of those that share a venue's id an id of its own.
 *
 * <p>The first booking that is listed keeps the venue's id, under which logs up to 0.6.0 have it. The id of each further one depends
 * only on its rank, not on its amount. A gateway that reads the same bookings in another order therefore reports the same set of
 * ids, and the engine books none again. Logs contain these ids, so their derivation must never change.
 *
 * <p>If the log has only some of the rows, their ranks depend on what an earlier gateway saw. The bookmark's amounts then decide.
 */
final class BookingIds {
    private static final int REMEMBERED = 10_000;
    private static final int MAX_LOGGED_RANK = 1_000;

    private record Content(String symbol, String asset, long amountUnits) {}

    private final Map<Long, Map<Integer, Content>> known = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Map<Integer, Content>> eldest) {
            return size() > REMEMBERED;
        }
    };

    /** The amounts of the log's latest bookings, by id. */
    private final Map<Long, Long> logged = new HashMap<>();

    void clear() {
        known.clear();
        logged.clear();
    }

    void onLogged(List<VenueTransfer> latest) {
        latest.forEach(each -> logged.put(each.transactionId(), each.amountUnits()));
    }

    /** The booking with its id for the log, or nothing if it is known. */
    Optional<VenueBooking> ifNew(VenueBooking booking) {
        final long venueId = booking.transactionId();
        final Map<Integer, Content> siblings = known.computeIfAbsent(venueId, _ -> new HashMap<>(2));
        final Content content = new Content(symbol(booking), booking.asset(), booking.amountUnits());
        if (siblings.containsValue(content)) {
            return Optional.empty();
        }
        final int rank = rank(booking, siblings.keySet());
        siblings.put(rank, content);
        return Optional.of(rank == 0 ? booking : withId(booking, id(venueId, rank)));
    }

    /** The rank under which the log has this amount, or else the first one that is free. */
    private int rank(VenueBooking booking, Set<Integer> taken) {
        final long venueId = booking.transactionId();
        final Long units = booking.amountUnits();
        final int loggedRanks = logged.containsValue(units) ? taken.size() + MAX_LOGGED_RANK : 0;
        return IntStream.range(0, loggedRanks)
                .filter(rank -> !taken.contains(rank) && units.equals(logged.get(id(venueId, rank))))
                .findFirst()
                .orElseGet(() -> IntStream.iterate(0, rank -> rank + 1)
                        .filter(rank -> !taken.contains(rank) && !logged.containsKey(id(venueId, rank)))
                        .findFirst()
                        .orElseThrow());
    }

    private static long id(long venueId, int rank) {
        return rank == 0 ? venueId : VenueTransfer.listedId(venueId + " #" + rank);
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
