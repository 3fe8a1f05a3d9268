package io.lockstep.archivetools.state;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.wire.Names;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What is known of markets. */
final class MarketView {
    private static final int SHOWN_LEVELS = 5;

    private final EngineState state;
    private final Names names;

    MarketView(EngineState state, Names names) {
        this.state = state;
        this.names = names;
    }

    Part all() {
        final Part books = Part.of("books");
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null) {
                books.with(book(id, book));
            }
        }
        return books;
    }

    private Part book(int id, Book book) {
        final boolean isKnown = book.bidTicks() > 0;
        final boolean isTold = book.updatedNs() > 0;
        return Part.of(names.instrument(id))
                .with("bid", isKnown ? level(id, book.bidLots(), book.bidTicks()) : null)
                .with("ask", isKnown ? level(id, book.askLots(), book.askTicks()) : null)
                .with("feed", book.feedState().name())
                .with("age", isTold ? age(book) : null)
                .with("lastTrade", book.lastTradeTicks() == 0 ? null : names.instrumentPrice(id, book.lastTradeTicks()))
                .with("mark", book.markTicks() == 0 ? null : names.instrumentPrice(id, book.markTicks()))
                .with("bids", levels(id, book.bids()))
                .with("asks", levels(id, book.asks()));
    }

    /** To the millisecond. */
    private String age(Book book) {
        final long ms = TimeUnit.NANOSECONDS.toMillis(state.clock().nowNs() - book.updatedNs());
        return UnitWords.duration(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private String level(int id, long lots, long ticks) {
        return names.instrumentQuantity(id, lots) + "@" + names.instrumentPrice(id, ticks);
    }

    /** The best ones, and how many there are. */
    private @Nullable String levels(int id, DepthSide side) {
        if (side.size() == 0) {
            return null;
        }
        final StringBuilder levels = new StringBuilder();
        for (int i = 0; i < Math.min(SHOWN_LEVELS, side.size()); i++) {
            levels.append(level(id, side.quantityLots(i), side.priceTicks(i))).append(' ');
        }
        return levels + (side.size() > SHOWN_LEVELS ? "and " + (side.size() - SHOWN_LEVELS) + " more" : "").strip();
    }
}
