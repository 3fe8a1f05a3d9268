package io.lockstep.venue.face;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperBook.Level;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A book of so many levels a side that is told by what changed. All who listen are told the same from one state to the next;
 * whoever comes later begins with the state that was told last.
 */
public final class BookChannel {
    /** @param number rises by one with each message; an update's level has no lots if it is gone */
    public record Message(boolean isSnapshot, long number, List<Level> asks, List<Level> bids) {}

    private final PaperVenue venue;
    private final Listing listing;
    private final int levels;
    private List<Level> asks = List.of();
    private List<Level> bids = List.of();
    private long number;

    public BookChannel(PaperVenue venue, Listing listing, int levels) {
        this.venue = venue;
        this.listing = listing;
        this.levels = levels;
    }

    private boolean isTold() {
        return number > 0;
    }

    /** Tells somebody all there is; where nothing is known yet, the first that is known is told to everybody. */
    public void begin(Consumer<Message> listener) {
        if (!isTold()) {
            advance(_ -> {}); // no other listener
        }
        if (isTold()) {
            listener.accept(new Message(true, number, asks, bids));
        }
    }

    /** Tells everybody what changed, as an update; all there is, as a snapshot, where nobody knows anything yet. */
    public void advance(Consumer<Message> listeners) {
        final PaperBook book = venue.book(listing);
        if (book.depthSequence() == 0) {
            return; // the market is not known now
        }
        final List<Level> newAsks = book.levels(OrderSide.SELL, levels);
        final List<Level> newBids = book.levels(OrderSide.BUY, levels);
        final List<Level> changedAsks = changes(asks, newAsks);
        final List<Level> changedBids = changes(bids, newBids);
        if (changedAsks.isEmpty() && changedBids.isEmpty()) {
            return;
        }

        asks = newAsks;
        bids = newBids;
        number++;
        listeners.accept(new Message(number == 1, number, changedAsks, changedBids));
    }

    /** Levels that are new or have another quantity, and with nothing those that are gone. */
    private static List<Level> changes(List<Level> from, List<Level> to) {
        final TreeMap<Long, Long> before = new TreeMap<>();
        from.forEach(level -> before.put(level.priceTicks(), level.lots()));
        final List<Level> changes = new ArrayList<>();
        for (final Level level : to) {
            final Long lots = before.remove(level.priceTicks());
            if (lots == null || lots != level.lots()) {
                changes.add(level);
            }
        }
        before.keySet().forEach(priceTicks -> changes.add(new Level(priceTicks, 0)));
        return changes;
    }
}
