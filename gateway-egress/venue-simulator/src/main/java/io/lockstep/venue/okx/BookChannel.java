package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperBook.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A book of so many levels a side that is told by what changed. All who listen are told the same from one state to the next;
 * whoever comes later begins with the state that was told last.
 */
final class BookChannel {
    private final PaperVenue venue;
    private final Instrument instrument;
    private final int levels;
    private List<Level> asks = List.of();
    private List<Level> bids = List.of();
    private long number;

    BookChannel(PaperVenue venue, Instrument instrument, int levels) {
        this.venue = venue;
        this.instrument = instrument;
        this.levels = levels;
    }

    private boolean isTold() {
        return number > 0;
    }

    /** Tells somebody all there is; where nothing is known yet, the first that is known is told to everybody. */
    void begin(Consumer<Row> listener) {
        if (!isTold()) {
            advance((_, _) -> {}); // nobody else listens
        }
        if (isTold()) {
            listener.accept(row(asks, bids, -1));
        }
    }

    /** Tells everybody what changed, as an update; all there is, as a snapshot, where nobody knows anything yet. */
    void advance(BiConsumer<String, Row> listeners) {
        final PaperBook book = venue.book(instrument.listing());
        if (book.depthSequence() == 0) {
            return; // the market is not known now
        }
        final List<Level> newAsks = MarketRows.asks(book, levels);
        final List<Level> newBids = MarketRows.bids(book, levels);
        final List<Level> changedAsks = changes(asks, newAsks);
        final List<Level> changedBids = changes(bids, newBids);
        if (changedAsks.isEmpty() && changedBids.isEmpty()) {
            return;
        }
        final long before = isTold() ? number : -1;
        asks = newAsks;
        bids = newBids;
        number++;
        listeners.accept(before < 0 ? "snapshot" : "update", row(changedAsks, changedBids, before));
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

    /** The checksum is a thing of the past: OKX always says 0. */
    private Row row(List<Level> someAsks, List<Level> someBids, long before) {
        return MarketRows.sides(instrument, someAsks, someBids)
                .put("ts", venue.time().epochMs())
                .number("checksum", 0)
                .number("prevSeqId", before)
                .number("seqId", number);
    }
}
