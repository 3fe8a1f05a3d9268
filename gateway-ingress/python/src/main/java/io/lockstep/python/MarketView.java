package io.lockstep.python;

import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.portfolio.PairSelection;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import java.util.Arrays;

/** Writes the records RANKS and DEPTH of a view, if they have changed since they were last sent. */
final class MarketView {
    private final PortfolioLeg[] legs;
    private final PairSelection selection;
    private final int depth;
    private final long[] sentRanks;
    private final long[][] sentBooks;
    private final long[] current;

    /** @param depth the price levels on each side; 0 for none */
    MarketView(PortfolioLeg[] legs, PairSelection selection, int depth) {
        this.legs = legs;
        this.selection = selection;
        this.depth = depth;
        sentRanks = new long[legs.length];
        Arrays.setAll(sentRanks, leg -> leg + 1);
        sentBooks = new long[legs.length][0];
        current = new long[1 + 4 * depth];
    }

    void write(RecordWriter out) {
        boolean isChanged = false;
        for (final PortfolioLeg leg : legs) {
            isChanged |= sentRanks[leg.index()] != selection.rank(leg);
            sentRanks[leg.index()] = selection.rank(leg);
        }
        if (isChanged) {
            put(out, Protocol.RANKS, 0, sentRanks);
        }
        for (int leg = 0; depth > 0 && leg < legs.length; leg++) {
            final int length = read(legs[leg].shard().book());
            if (!Arrays.equals(current, 0, length, sentBooks[leg], 0, sentBooks[leg].length)) {
                sentBooks[leg] = Arrays.copyOf(current, length);
                put(out, Protocol.DEPTH, leg, sentBooks[leg]);
            }
        }
    }

    private static void put(RecordWriter out, int type, int index, long[] words) {
        out.put(type).put(index).put(words.length);
        for (final long word : words) {
            out.put(word);
        }
    }

    /** Returns the number of words: the index of the first ask, and then the ticks and lots of each bid and each ask. */
    private int read(Book book) {
        final int firstAsk = read(book, book.bids(), book.bidTicks(), book.bidLots(), -1, 1);
        current[0] = firstAsk;
        return read(book, book.asks(), book.askTicks(), book.askLots(), 1, firstAsk);
    }

    /** The best quote can be newer than the depth, so it replaces the levels that are not beyond it. */
    private int read(Book book, DepthSide side, long bestTicks, long bestLots, int direction, int from) {
        if (bestTicks == 0) {
            return from;
        }
        int at = from;
        current[at++] = bestTicks;
        current[at++] = bestLots;
        for (int level = 0; book.isDepthKnown() && level < side.size() && at < from + 2 * depth; level++) {
            if (direction * (side.priceTicks(level) - bestTicks) > 0) {
                current[at++] = side.priceTicks(level);
                current[at++] = side.quantityLots(level);
            }
        }
        return at;
    }
}
