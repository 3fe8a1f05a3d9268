package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the venue books on the account: trades, funding and whatever else, read into the log. */
final class AccountBooks implements HoldingsCheck.Books {
    private final Collection<VenueShard> shards;
    private final TradeReader trades;
    private final BookingReader bookings;
    private final VenueSession session;
    private @Nullable MissedTransfers missed;

    /** @param shards the account's, live */
    AccountBooks(
            VenueSession session, Collection<VenueShard> shards, TradeReader trades, Consumer<VenueBooking> booking) {
        this.shards = shards;
        this.trades = trades;
        this.session = session;
        bookings = new BookingReader(this::query, booking);
    }

    private void query(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (missed == null) {
            session.bookings(nowNs, fromNs, then);
        } else {
            missed.bookings(nowNs, fromNs, then);
        }
    }

    void readMissedTransfers(CoverageFile file, BooleanSupplier isTrading) {
        if (session.hasTransferHistory()) {
            missed = new MissedTransfers(session, isTrading, file.read(), file::write);
        }
    }

    /** Empty unless the venue needs it. */
    Optional<MissedTransfers> missed() {
        return Optional.ofNullable(missed);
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

    /** All but trades. */
    void readBookings(long nowNs, Runnable then, Runnable failed) {
        bookings.read(nowNs, then, failed);
    }

    @Override
    public void read(long nowNs, Runnable then, Runnable failed) {
        Runnable next = () -> readBookings(nowNs, then, failed);
        for (VenueShard shard : List.copyOf(shards)) {
            final Runnable after = next;
            next = () -> trades.read(nowNs, shard, after, failed);
        }
        next.run();
    }

    @Override
    public int shardCount() {
        return shards.size();
    }
}
