package io.lockstep.statemachine.engine.market;

import static io.lockstep.statemachine.engine.market.Prices.isPrice;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.sum.Dependents;
import org.jspecify.annotations.Nullable;

/** An instrument's market data: best quote, depth, last trade, mark price, and the state of its feed. */
public final class Book {
    private Instrument instrument;
    private FeedState feedState = FeedState.STALE;
    private MarketOrigin origin = MarketOrigin.UNKNOWN;
    private int sourceId = -1;
    private long updatedNs;

    private long bidTicks;
    private long bidLots;
    private long askTicks;
    private long askLots;
    private long quoteSequence;
    private long depthSequence;
    private long lastTradeTicks;

    private long markTicks;
    private long indexTicks;
    private long fundingRatePpb;
    private long nextFundingNs;
    private long markedNs;
    private @Nullable LegPrice leg;

    private final Dependents dependents = new Dependents();
    private final BookFeeds feeds = new BookFeeds();
    private final OwnQuotes ownQuotes = new OwnQuotes();
    private final MarginBrackets brackets = new MarginBrackets();
    private final DepthSide bids = new DepthSide(Side.BUY);
    private final DepthSide asks = new DepthSide(Side.SELL);

    Book(Instrument instrument) {
        this.instrument = instrument;
    }

    void redefine(Instrument newDefinition) {
        newDefinition.filters().copy(instrument.filters());
        instrument = newDefinition;
    }

    /**
     * Records the state that one of the instrument's feeds reports.
     *
     * @return the combined state, to pass to {@link #onFeedState}; null if the feed's book differs from this one, and the feed
     *     must resynchronise
     */
    public @Nullable FeedState hear(int source, FeedState state, long nowNs) {
        if (feeds.size() == 0 && feedState != FeedState.STALE) {
            // Known from a time when only the last one counted.
            feeds.restoreFeed(sourceId, feedState, depthSequence, 0, false, updatedNs);
        }
        if (state == FeedState.SYNCED && feeds.isAstray(source, depthSequence, nowNs)) {
            return null;
        }
        if (feeds.onState(source, state, depthSequence, nowNs)) {
            depthSequence = 0;
        }
        return feeds.state();
    }

    /**
     * A feed reports what it is connected to, before its state is applied. A feed that rebuilds the book alone sets the origin, and the
     * prices of another origin are dropped. Otherwise the book may hold a mix, so the origin never improves.
     *
     * @return whether the origin changed
     */
    public boolean onOrigin(int source, FeedState state, MarketOrigin reported) {
        if (reported == origin) {
            return false;
        }
        final boolean isAlone = feeds.size() == (feeds.has(source) ? 1 : 0);
        if (feedState == FeedState.STALE || (isAlone && state != FeedState.SYNCED)) {
            setTop(0, 0, 0, 0, 0);
            lastTradeTicks = 0;
            restoreMark(0, 0, 0, 0, 0);
        } else if (reported == MarketOrigin.UNKNOWN
                || (origin != MarketOrigin.UNKNOWN && origin != MarketOrigin.EXCHANGE)) {
            return false;
        }
        origin = reported;
        return true;
    }

    /** The origin of the prices. */
    public MarketOrigin origin() {
        return origin;
    }

    public void restoreOrigin(MarketOrigin newOrigin) {
        origin = newOrigin;
    }

    /** Applies the combined state of the feeds. Any state other than SYNCED resets the venue's sequence numbers. */
    public void onFeedState(FeedState state, int newSourceId, long nowNs) {
        if (state != feedState && state != FeedState.SYNCED) {
            quoteSequence = 0;
            depthSequence = 0;
            feeds.restart();
        }
        feedState = state;
        sourceId = newSourceId;
        setUpdated(nowNs);
    }

    public RejectReason onQuote(
            long nowNs, long venueSequence, long newBidTicks, long newBidLots, long newAskTicks, long newAskLots) {
        if (!isPrice(newBidTicks) || !isPrice(newAskTicks) || newBidLots <= 0 || newAskLots <= 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (newBidTicks >= newAskTicks) {
            return RejectReason.CROSSED;
        }
        if (venueSequence < quoteSequence) {
            return RejectReason.OUT_OF_SEQUENCE;
        }

        // From here on the quote must succeed.
        setTop(venueSequence, newBidTicks, newBidLots, newAskTicks, newAskLots);
        setUpdated(nowNs);
        onQuoted(nowNs);
        return RejectReason.NONE;
    }

    public RejectReason onDepth(long nowNs, DepthUpdate update, int maxLevels) {
        if (update.venueSequence() < depthSequence && !update.isSnapshot()) {
            return RejectReason.OUT_OF_SEQUENCE;
        }
        if (!Prices.areLevelsValid(update)) {
            return RejectReason.INVALID_VALUE;
        }

        // From here on the update must succeed.
        if (update.isSnapshot()) {
            bids.clear();
            asks.clear();
        }
        final int bidLevels = update.bidLevels();
        for (int level = 0; level < bidLevels; level++) {
            bids.set(update.priceTicks(level), update.quantityLots(level), maxLevels);
        }
        final int levels = update.levels();
        for (int level = bidLevels; level < levels; level++) {
            asks.set(update.priceTicks(level), update.quantityLots(level), maxLevels);
        }
        depthSequence = update.venueSequence();
        setUpdated(nowNs);
        if (!update.hasMore()) {
            takeTopFromDepth();
        }
        return RejectReason.NONE;
    }

    public RejectReason onTrade(long nowNs, long priceTicks, long quantityLots) {
        if (!isPrice(priceTicks) || quantityLots <= 0) {
            return RejectReason.INVALID_VALUE;
        }
        lastTradeTicks = priceTicks;
        setUpdated(nowNs);
        return RejectReason.NONE;
    }

    /** Applies a derivative's mark price, index price and funding rate. */
    public RejectReason onMark(
            long nowNs, long newMarkTicks, long newIndexTicks, long newFundingRatePpb, long newNextFundingNs) {
        if (!isPrice(newMarkTicks) || newIndexTicks < 0 || newNextFundingNs < 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (!Prices.isFundingRate(newFundingRatePpb)) {
            return RejectReason.INVALID_VALUE;
        }
        restoreMark(newMarkTicks, newIndexTicks, newFundingRatePpb, newNextFundingNs, nowNs);
        if (leg != null) {
            leg.onPrice();
        }
        return RejectReason.NONE;
    }

    /** The best quote has just been set. */
    public void onQuoted(long nowNs) {
        if (leg != null) {
            leg.quotedNs = nowNs;
            leg.onPrice();
        }
    }

    /** Null unless this is a leg of a hedged position, from behaviour level 11. */
    public @Nullable LegPrice leg() {
        return leg;
    }

    LegPrice makeLeg() {
        if (leg == null) {
            leg = new LegPrice(this);
        }
        return leg;
    }

    void endLeg() {
        leg = null;
    }

    /** Whether {@link #reportedTicks} is an estimate, because this leg of a hedged position has no quotes. */
    public boolean isEstimated() {
        return leg != null && leg.lacksQuotes();
    }

    /** The price at which reports value a position: the mid price, or its estimate; 0 before the first price. */
    public long reportedTicks() {
        return leg != null && leg.lacksQuotes() ? leg.ticks() : twiceMidTicks() / 2;
    }

    private void setUpdated(long timeNs) {
        updatedNs = timeNs;
        dependents.invalidate();
    }

    private void takeTopFromDepth() {
        final boolean newer = depthSequence > quoteSequence && bids.size() > 0 && asks.size() > 0;
        if (newer && bids.priceTicks(0) < asks.priceTicks(0)) {
            setTop(depthSequence, bids.priceTicks(0), bids.quantityLots(0), asks.priceTicks(0), asks.quantityLots(0));
            onQuoted(updatedNs);
        }
    }

    private void setTop(long sequence, long newBidTicks, long newBidLots, long newAskTicks, long newAskLots) {
        quoteSequence = sequence;
        bidTicks = newBidTicks;
        bidLots = newBidLots;
        askTicks = newAskTicks;
        askLots = newAskLots;
        dependents.invalidate();
    }

    /** Whether there is a best quote that is not stale. */
    public boolean isFresh(long nowNs, long staleAfterNs) {
        return feedState != FeedState.STALE && bidTicks > 0 && nowNs - updatedNs <= staleAfterNs;
    }

    /** Whether the depth is synchronised with the venue. */
    public boolean isDepthKnown() {
        return feedState == FeedState.SYNCED && depthSequence > 0;
    }

    /** Twice the mid price, which is always an integer; 0 before the first quote. */
    public long twiceMidTicks() {
        return bidTicks + askTicks;
    }

    public Instrument instrument() {
        return instrument;
    }

    public FeedState feedState() {
        return feedState;
    }

    /** The id of the feed's source; -1 before its first message. */
    public int sourceId() {
        return sourceId;
    }

    public long updatedNs() {
        return updatedNs;
    }

    public long bidTicks() {
        return bidTicks;
    }

    public long bidLots() {
        return bidLots;
    }

    public long askTicks() {
        return askTicks;
    }

    public long askLots() {
        return askLots;
    }

    /** The venue's sequence number of the best quote. */
    public long quoteSequence() {
        return quoteSequence;
    }

    /** The venue's sequence number of the latest depth update. */
    public long depthSequence() {
        return depthSequence;
    }

    /** The last trade price; 0 before the first trade. */
    public long lastTradeTicks() {
        return lastTradeTicks;
    }

    /** The mark price, at which positions are valued; 0 before the first. */
    public long markTicks() {
        return markTicks;
    }

    /** The index price; 0 if unknown. */
    public long indexTicks() {
        return indexTicks;
    }

    /** The funding rate for one interval, in parts per billion of the notional. Longs pay if it is positive. */
    public long fundingRatePpb() {
        return fundingRatePpb;
    }

    /** The time of the next funding payment; 0 if unknown. */
    public long nextFundingNs() {
        return nextFundingNs;
    }

    /** The time of the latest mark price. */
    public long markedNs() {
        return markedNs;
    }

    /** Whether a feed's quote is new, and not a duplicate from a redundant feed. */
    public boolean takesQuote(int source, long venueSequence) {
        return feeds.takesQuote(source, venueSequence, quoteSequence);
    }

    /** Whether a feed's depth update is new, and continues the book's sequence. */
    public boolean takesDepth(int source, DepthUpdate update, long nowNs) {
        return feeds.takesDepth(source, update, depthSequence, nowNs);
    }

    /** Whether a feed's trade is new. */
    public boolean takesTrade(int source, long tradeId, long nowNs) {
        return feeds.takesTrade(source, tradeId, nowNs);
    }

    /** Whether a feed's mark price should be applied. */
    public boolean takesMark(int source, long nowNs) {
        return feeds.takesMark(source, markedNs, nowNs);
    }

    public Dependents dependents() {
        return dependents;
    }

    public BookFeeds feeds() {
        return feeds;
    }

    /** The cell's own resting orders at the venue. */
    public OwnQuotes ownQuotes() {
        return ownQuotes;
    }

    /** The venue's margin tiers. */
    public MarginBrackets brackets() {
        return brackets;
    }

    public void setBrackets(MarginBrackets newBrackets) {
        brackets.copyFrom(newBrackets);
        dependents.invalidate();
    }

    /**
     * The price at which a position is valued: the mark price if it is fresh, otherwise the mid price.
     *
     * @return 0 if both are missing or stale
     */
    public long valuationTicks(long nowNs, long staleAfterNs) {
        if (markTicks > 0 && nowNs - markedNs <= staleAfterNs) {
            return markTicks;
        }
        return isFresh(nowNs, staleAfterNs) ? twiceMidTicks() / 2 : 0;
    }

    /** Like {@link #valuationTicks}, but falls back to a stale price; 0 only before the first price. */
    public long lastValuationTicks(long nowNs, long staleAfterNs) {
        final long ticks = valuationTicks(nowNs, staleAfterNs);
        if (ticks > 0) {
            return ticks;
        }
        return markTicks > 0 ? markTicks : twiceMidTicks() / 2;
    }

    public DepthSide bids() {
        return bids;
    }

    public DepthSide asks() {
        return asks;
    }

    /** Restores the book from a snapshot, except for the depth levels. */
    public void restore(FeedState state, int source, long updated, long tradeTicks, long lastDepthSequence) {
        feedState = state;
        sourceId = source;
        setUpdated(updated);
        lastTradeTicks = tradeTicks;
        depthSequence = lastDepthSequence;
    }

    public void restoreTop(long sequence, long bid, long bidQuantity, long ask, long askQuantity) {
        setTop(sequence, bid, bidQuantity, ask, askQuantity);
    }

    public void restoreMark(long mark, long index, long ratePpb, long nextNs, long toldNs) {
        markTicks = mark;
        indexTicks = index;
        fundingRatePpb = ratePpb;
        nextFundingNs = nextNs;
        markedNs = toldNs;
        dependents.invalidate();
    }

    public void restoreLevel(Side side, long priceTicks, long quantityLots) {
        (side == Side.BUY ? bids : asks).set(priceTicks, quantityLots, Integer.MAX_VALUE);
    }

    public void restoreHorizon(Side side, long horizonTicks) {
        (side == Side.BUY ? bids : asks).restoreHorizon(horizonTicks);
    }
}
