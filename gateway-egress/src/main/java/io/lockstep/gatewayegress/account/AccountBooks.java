package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** What the venue books on the account: trades, funding and whatever else, read into the log. */
final class AccountBooks implements HoldingsCheck.Books {
    private final Collection<VenueShard> shards;
    private final TradeReader trades;
    private final BookingReader bookings;

    /** @param shards the account's, live */
    AccountBooks(
            VenueSession session, Collection<VenueShard> shards, TradeReader trades, Consumer<VenueBooking> booking) {
        this.shards = shards;
        this.trades = trades;
        bookings = new BookingReader(session::bookings, booking);
    }

    void onLease(long nowNs) {
        bookings.onLease(nowNs);
    }

    /** To be called while orders are sent. */
    void poll(long nowNs) {
        bookings.poll(nowNs);
    }

    void onBooked(long nowNs) {
        bookings.onBooked(nowNs);
    }

    /** All but trades; where the venue does not answer it does not call. */
    void readBookings(long nowNs, Runnable then) {
        bookings.read(nowNs, then);
    }

    @Override
    public void read(long nowNs, Runnable then) {
        Runnable next = () -> readBookings(nowNs, then);
        for (VenueShard shard : List.copyOf(shards)) {
            final Runnable after = next;
            next = () -> trades.read(nowNs, shard, after);
        }
        next.run();
    }

    @Override
    public int shardCount() {
        return shards.size();
    }
}
