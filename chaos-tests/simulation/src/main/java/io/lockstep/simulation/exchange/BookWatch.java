package io.lockstep.simulation.exchange;

import io.lockstep.cell.Cell;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Follows a cell's log, and once a second compares the engine's books with the exchange's at the same update.
 *
 * <p>A long update stands in the log in parts: a book that differs is looked at again after the next one, and counts as wrong if it
 * differs still.
 */
final class BookWatch implements Observer.Listener, AutoCloseable {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    private final StandIn exchange;
    private final Observer observer;
    private final Map<Integer, String> suspects = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();
    private int compared;
    private int unknown;
    private long lookedNs;

    BookWatch(StandIn exchange, Cell cell, String aeronDirectory) throws IOException {
        this.exchange = exchange;
        observer = new Observer(
                ObservedLog.of(cell.address(), cell.principals()),
                aeronDirectory,
                cell.strategies(),
                (_, _, _, _) -> {},
                (_, _, _) -> {},
                this);
    }

    @Override
    public synchronized void onCaughtUp(EngineHost host) {
        if (System.nanoTime() - lookedNs < PERIOD_NS) {
            return;
        }
        lookedNs = System.nanoTime();
        final Books books = host.state().books();
        for (int id = 0; id < books.end(); id++) {
            final Book book = books.find(id);
            if (book != null) {
                look(id, book);
            }
        }
    }

    private void look(int id, Book book) {
        final @Nullable String theirs = book.isDepthKnown() ? theirs(book) : null;
        if (theirs == null) {
            unknown++;
            return;
        }
        final String ours = ours(book);
        if (ours.equals(theirs)) {
            compared++;
            suspects.remove(id);
            return;
        }
        final String difference =
                book.instrument().symbol() + " #" + book.depthSequence() + "\n  " + ours + "\n  " + theirs;
        if (suspects.put(id, difference) != null) {
            wrong.add(difference);
        }
    }

    private @Nullable String theirs(Book book) {
        final Instrument instrument = book.instrument();
        return exchange.book(Venue.valueOf(instrument.venue().name()), instrument.symbol(), book.depthSequence());
    }

    private static String ours(Book book) {
        return text(book.instrument(), book.bids()) + "|" + text(book.instrument(), book.asks());
    }

    private static String text(Instrument instrument, DepthSide side) {
        final StringBuilder text = new StringBuilder();
        for (int level = 0; level < Math.min(ExchangeBook.COMPARED, side.size()); level++) {
            text.append(ExchangeBook.word(BigDecimal.valueOf(side.priceTicks(level), -instrument.priceExponent())))
                    .append('x')
                    .append(ExchangeBook.word(
                            BigDecimal.valueOf(side.quantityLots(level), -instrument.quantityExponent())))
                    .append(' ');
        }
        return text.toString();
    }

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}

    /** Books that were equal. */
    synchronized int compared() {
        return compared;
    }

    /** Looks at a book that was being made anew. */
    synchronized int unknown() {
        return unknown;
    }

    /** Books that were not equal, with both sides. */
    synchronized List<String> wrong() {
        return List.copyOf(wrong);
    }

    @Override
    public void close() {
        observer.close();
    }
}
