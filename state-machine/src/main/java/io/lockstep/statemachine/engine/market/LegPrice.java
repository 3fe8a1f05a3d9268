package io.lockstep.statemachine.engine.market;

import io.lockstep.statemachine.engine.sum.IncrementalSummation;

/**
 * The price of an instrument that is a leg of hedged positions. Among the instruments that such positions connect, the one with the
 * newest price is the leader. A leg that has fallen silent is estimated from the leader's price and the {@link Basis} between them.
 */
public final class LegPrice {
    /** A leg is silent once its price is this much older than the leader's. */
    static final long SILENT_AFTER_NS = 5_000_000_000L;

    /** A quote is the latest price unless a mark price is this much newer. */
    private static final long QUOTE_LEAD_NS = 2_000_000_000L;

    private final Book book;
    private Basis[] bases = new Basis[0];

    /** The book's own time also moves with a trade or a reconnect, which leave the old quote in place. */
    long quotedNs;

    /** Ends the cycles of a search. False between searches. */
    private boolean isOnPath;

    LegPrice(Book book) {
        this.book = book;
        quotedNs = book.updatedNs();
    }

    void add(Basis basis) {
        final Basis[] old = bases;
        bases = new Basis[old.length + 1];
        int at = 0;
        while (at < old.length && old[at].rank() < basis.rank()) {
            at++;
        }
        System.arraycopy(old, 0, bases, 0, at);
        System.arraycopy(old, at, bases, at + 1, old.length - at);
        bases[at] = basis;
    }

    void remove(Basis basis) {
        final Basis[] old = bases;
        bases = new Basis[old.length - 1];
        int count = 0;
        for (Basis each : old) {
            if (each != basis) {
                bases[count++] = each;
            }
        }
        if (count == 0) {
            book.endLeg();
        }
    }

    void onPrice() {
        for (Basis basis : bases) {
            basis.onPrice();
        }
    }

    /** For backtests: the price is the close of a candle. */
    public void onClose() {
        for (Basis basis : bases) {
            basis.onClose();
        }
    }

    /** A mark price follows a jump a second after the quotes and the fills, so estimates and the basis use the mid price. */
    private boolean isMarkLatest() {
        return book.markTicks() > 0 && (book.twiceMidTicks() <= 0 || book.markedNs() - quotedNs > QUOTE_LEAD_NS);
    }

    long latestTicks() {
        return isMarkLatest() ? book.markTicks() : book.twiceMidTicks() / 2;
    }

    /** Its price for a new basis, which no second sample has confirmed. Where other bases already connect the two instruments, those apply. */
    long startingTicks(LegPrice partner) {
        return isConnectedTo(partner) || isSilent(pricedNs(), leader()) ? ticksAtBasis() : latestTicks();
    }

    /** Whether known bases connect the two instruments. */
    boolean isConnectedTo(LegPrice partner) {
        return leader() == partner.leader();
    }

    /** Whether neither is silent beside the other. */
    boolean isAsFreshAs(LegPrice partner) {
        return !isSilent(pricedNs(), partner) && !partner.isSilent(partner.pricedNs(), this);
    }

    /** The time of {@link #latestTicks}; 0 without a price. */
    long pricedNs() {
        return isMarkLatest() ? book.markedNs() : book.twiceMidTicks() > 0 ? quotedNs : 0;
    }

    /** Its mark price, its mid price if the mark prices have stopped, or the estimate while it is silent; 0 before the first price. */
    public long ticks() {
        final LegPrice leader = leader();
        if (isSilent(pricedNs(), leader)) {
            return ticksAt(leader, false);
        }
        return book.markTicks() > 0 && quotedNs - book.markedNs() <= SILENT_AFTER_NS ? book.markTicks() : latestTicks();
    }

    /** The price that matches the leader's even if it is not silent, so that a move which only one leg has reported moves both. */
    public long ticksAtBasis() {
        return ticksAt(leader(), true);
    }

    /** Whether {@link #ticks} comes from a book whose price is not stale. */
    public boolean isFresh(long nowNs, long staleAfterNs) {
        final LegPrice leader = leader();
        final Book source = isSilent(pricedNs(), leader) ? leader.book : book;
        return source.valuationTicks(nowNs, staleAfterNs) > 0;
    }

    /** Whether its quotes have stopped while its mark price or a partner's prices go on. Reports then use {@link #ticks} in place of the mid price. */
    boolean lacksQuotes() {
        return isSilent(quotedNs, leader());
    }

    private boolean isSilent(long sinceNs, LegPrice leader) {
        return leader.pricedNs() - sinceNs > (book.feedState() == FeedState.STALE ? 0 : SILENT_AFTER_NS);
    }

    /** Makes the term that is being evaluated depend on every book that can become the leader. */
    public void onRead(IncrementalSummation sums, long staleAfterNs) {
        sums.onPriceRead(book, staleAfterNs);
        isOnPath = true;
        for (Basis basis : bases) {
            if (!basis.partnerOf(book).isOnPath) {
                basis.partnerOf(book).onRead(sums, staleAfterNs);
            }
        }
        isOnPath = false;
    }

    private LegPrice leader() {
        LegPrice leader = this;
        isOnPath = true;
        for (Basis basis : bases) {
            if (basis.isKnown() && !basis.partnerOf(book).isOnPath) {
                final LegPrice other = basis.partnerOf(book).leader();
                leader = other.precedes(leader) ? other : leader;
            }
        }
        isOnPath = false;
        return leader;
    }

    private boolean precedes(LegPrice other) {
        return pricedNs() == other.pricedNs()
                ? book.instrument().instrumentId() < other.book.instrument().instrumentId()
                : pricedNs() > other.pricedNs();
    }

    private long ticksAt(LegPrice leader, boolean prefersParity) {
        final long ticks = convert(leader, prefersParity);
        return ticks == 0 ? latestTicks() : ticks;
    }

    /** The leader's price in this book's ticks; 0 if no path leads to the leader. */
    private long convert(LegPrice leader, boolean prefersParity) {
        long ticks = leader == this ? latestTicks() : 0;
        isOnPath = true;
        for (int i = 0; i < bases.length && ticks == 0; i++) {
            if (bases[i].isKnown() && !bases[i].partnerOf(book).isOnPath) {
                final long partnerTicks = bases[i].partnerOf(book).convert(leader, prefersParity);
                ticks = bases[i].ticksOf(book, partnerTicks, prefersParity);
            }
        }
        isOnPath = false;
        return ticks;
    }
}
