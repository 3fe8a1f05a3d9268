package io.lockstep.venue.exchange.book;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * One side of what the market displays: the levels of the depth, the best quote, and how much of each our own takers have
 * taken. The market does not know of our takers; what they took counts as gone until the market itself updates the level.
 */
public final class BookSide {
    /** Which of the two sources of the displayed liquidity is to be believed. */
    enum Basis {
        /** Nothing is known. */
        NONE,
        /** Only the best quote is known. */
        QUOTE,
        /** Both are known and the quote is newer: the quote, and the levels beyond it. */
        QUOTE_THEN_DEPTH,
        /** The levels. */
        DEPTH
    }

    /** @param sequence the market's update number that was the newest when it was taken */
    private record Taken(long lots, long sequence) {}

    private interface Visitor {
        /** @return whether to go on to the next level */
        boolean visit(long rank, long lots);
    }

    /** Is told what is taken at a level. */
    public interface Taker {
        void take(long priceTicks, long lots);
    }

    private final OrderSide side;
    private final TreeMap<Long, Long> lotsByRank = new TreeMap<>();
    private final Long2ObjectHashMap<Taken> takenByRank = new Long2ObjectHashMap<>();

    /** False only if nothing is taken. Most quotes then need not touch the maps. */
    private boolean hasTaken;

    private long quoteRank;
    private long quoteLots;

    /** The rank of the market's latest trade since this side was updated. Better prices are no longer available. */
    private long tradedRank = Long.MIN_VALUE;

    BookSide(OrderSide side) {
        this.side = side;
    }

    void clearLevels() {
        lotsByRank.clear();
    }

    void restoreLiquidity() {
        if (hasTaken) {
            takenByRank.clear();
            hasTaken = false;
        }
    }

    void onTrade(long priceTicks) {
        tradedRank = side.rank(priceTicks);
    }

    /** The market has updated the book, which is now newer than its latest trade. */
    void onUpdate() {
        tradedRank = Long.MIN_VALUE;
    }

    void setLevel(long priceTicks, long lots, long sequence) {
        final long rank = side.rank(priceTicks);
        final Taken taken = takenByRank.get(rank);
        if (taken != null && sequence >= taken.sequence) {
            takenByRank.remove(rank);
        }
        if (lots > 0) {
            lotsByRank.put(rank, lots);
        } else {
            lotsByRank.remove(rank);
        }
    }

    /** @param lots 0 where nobody quotes */
    void setQuote(long priceTicks, long lots) {
        final long rank = side.rank(priceTicks);
        if (rank == quoteRank && lots == quoteLots) {
            return;
        }
        if (!hasTaken || lotsByRank.isEmpty()) {
            restoreLiquidity(); // without depth only the quote can be taken, and it is new
        } else {
            takenByRank.remove(rank);
        }
        quoteRank = rank;
        quoteLots = lots;
    }

    /** The displayed quantity at a price; 0 where nothing is displayed there. */
    long displayedLots(Basis basis, long priceTicks) {
        final long rank = side.rank(priceTicks);
        if (basis != Basis.DEPTH && quoteLots > 0 && rank <= quoteRank) {
            return rank == quoteRank ? quoteLots : 0;
        }
        return lotsByRank.getOrDefault(rank, 0L);
    }

    /** Whether it is known what is displayed at a price. */
    boolean isKnown(Basis basis, long priceTicks) {
        final long rank = side.rank(priceTicks);
        return switch (basis) {
            case NONE -> false;
            case QUOTE -> quoteLots > 0 && rank <= quoteRank;
            case QUOTE_THEN_DEPTH -> isWithinDepth(rank) || (quoteLots > 0 && rank <= quoteRank);
            case DEPTH -> isWithinDepth(rank);
        };
    }

    /** A snapshot ends somewhere: beyond its last level nothing is known. */
    private boolean isWithinDepth(long rank) {
        return !lotsByRank.isEmpty() && rank <= lotsByRank.lastKey();
    }

    /**
     * Takes what is displayed at the limit or better and not yet taken, the best first.
     *
     * @param sequence the market's newest update number
     * @return how much there was, at most what was wanted
     */
    long take(Basis basis, long limitTicks, long wantedLots, long sequence, Taker taker) {
        return walk(basis, side.rank(limitTicks), wantedLots, (rank, lots) -> {
            takenByRank.put(rank, new Taken(takenLots(rank) + lots, sequence));
            hasTaken = true;
            taker.take(takenTicks(rank), lots);
        });
    }

    /** How much {@link #take} would take. */
    long takeableLots(Basis basis, long limitTicks, long wantedLots) {
        return walk(basis, side.rank(limitTicks), wantedLots, (_, _) -> {});
    }

    /** Tells what {@link #take} would take at any price. */
    void forTakeable(Basis basis, long wantedLots, Taker each) {
        walk(basis, Long.MAX_VALUE, wantedLots, (rank, lots) -> each.take(takenTicks(rank), lots));
    }

    /** The price at which a displayed level is taken. */
    private long takenTicks(long rank) {
        return side.priceTicks(Math.max(rank, tradedRank));
    }

    /** How much is there for so much money, in 10^-8 of the quote asset; the last level counts in part. */
    long lotsWorth(Basis basis, Listing listing, long quoteUnits) {
        final long[] leftUnits = {quoteUnits};
        final long[] sum = {0};
        visit(basis, (rank, displayedLots) -> {
            final long lots = displayedLots - takenLots(rank);
            if (lots <= 0) {
                return true;
            }
            final long units = listing.notionalUnits(side.priceTicks(rank), lots);
            if (units > leftUnits[0]) {
                sum[0] += Decimals.share(lots, leftUnits[0], units);
                return false;
            }
            sum[0] = Decimals.sum(sum[0], lots);
            leftUnits[0] -= units;
            return true;
        });
        return sum[0];
    }

    /** The price of the so many best level, from 1; 0 where there are fewer. */
    long levelTicks(Basis basis, int number) {
        final long[] found = {0};
        final int[] left = {number};
        visit(basis, (rank, _) -> {
            left[0]--;
            found[0] = left[0] == 0 ? side.priceTicks(rank) : 0;
            return left[0] > 0;
        });
        return found[0];
    }

    private interface Step {
        void at(long rank, long lots);
    }

    private long walk(Basis basis, long limitRank, long wantedLots, Step step) {
        final long[] leftLots = {wantedLots};
        visit(basis, (rank, lots) -> {
            if (Math.max(rank, tradedRank) > limitRank || leftLots[0] == 0) {
                return false;
            }
            final long here = Math.min(leftLots[0], lots - takenLots(rank));
            if (here > 0) {
                step.at(rank, here);
                leftLots[0] -= here;
            }
            return true;
        });
        return wantedLots - leftLots[0];
    }

    private void visit(Basis basis, Visitor visitor) {
        if (basis == Basis.NONE) {
            return;
        }
        final boolean quoteFirst = basis != Basis.DEPTH && quoteLots > 0;
        if (quoteFirst && !visitor.visit(quoteRank, quoteLots)) {
            return;
        }
        if (basis == Basis.QUOTE) {
            return;
        }
        final NavigableMap<Long, Long> levels = quoteFirst ? lotsByRank.tailMap(quoteRank, false) : lotsByRank;
        for (final Map.Entry<Long, Long> level : levels.entrySet()) {
            if (!visitor.visit(level.getKey(), level.getValue())) {
                return;
            }
        }
    }

    private long takenLots(long rank) {
        final Taken taken = takenByRank.get(rank);
        return taken == null ? 0 : taken.lots;
    }

    /** The best displayed price, or 0. */
    long bestTicks(Basis basis) {
        final long[] best = {0};
        visit(basis, (rank, _) -> {
            best[0] = side.priceTicks(rank);
            return false;
        });
        return best[0];
    }

    /** The levels of the depth, the best first. */
    void forEachLevel(int maxLevels, Taker each) {
        int left = maxLevels;
        for (final Map.Entry<Long, Long> level : lotsByRank.entrySet()) {
            if (left-- == 0) {
                return;
            }
            each.take(side.priceTicks(level.getKey()), level.getValue());
        }
    }
}
