package io.lockstep.venue.exchange.book;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The book of one instrument: what the market displays, and our own orders in front of it.
 *
 * <p>An order that takes is matched against the displayed levels, best first, as far as our takers have not taken them
 * before; where the depth is not known, against the best quote. It never gets a better price than a trade that is newer than
 * the book. What rests waits behind the quantity that was displayed
 * at its price when it came. It fills, as the maker and at its own price:
 *
 * <ul>
 *   <li>when the market trades at its price, by what is left of the trade when the queue before it is served
 *   <li>when the market trades beyond its price, whole
 *   <li>when the opposite side is displayed at its price or better, by the quantity displayed and not yet taken
 * </ul>
 *
 * <p>Our orders meet the market only, never each other. They do not move it either.
 */
public final class PaperBook {
    /** Is told of fills, one by one, in the order in which they happen. */
    @FunctionalInterface
    public interface Fills {
        void onFill(PaperOrder order, long priceTicks, long lots, boolean isMaker);
    }

    private final Listing listing;
    private final BookSide bids = new BookSide(OrderSide.BUY);
    private final BookSide asks = new BookSide(OrderSide.SELL);
    private final RestingOrders ourBids;
    private final RestingOrders ourAsks;
    private final Fills fills;
    private boolean isQuoteKnown;
    private boolean isDepthKnown;
    private boolean hasLevels;
    private long quoteSequence;
    private long depthSequence;
    private boolean isSnapshot;
    private long slippagePpm;
    private long shiftTicks;
    private boolean shiftsLimits;

    PaperBook(Listing listing, Fills fills) {
        this.listing = listing;
        this.fills = fills;
        ourBids = new RestingOrders(OrderSide.BUY, fills);
        ourAsks = new RestingOrders(OrderSide.SELL, fills);
    }

    public Listing listing() {
        return listing;
    }

    // What the market does

    public void onQuote(long sequence, long bidTicks, long bidLots, long askTicks, long askLots) {
        bids.setQuote(bidTicks, bidTicks > 0 ? Math.max(0, bidLots) : 0);
        asks.setQuote(askTicks, askTicks > 0 ? Math.max(0, askLots) : 0);
        bids.onUpdate();
        asks.onUpdate();
        quoteSequence = sequence;
        isQuoteKnown = true;
        if (basis() != BookSide.Basis.DEPTH && !(ourBids.isEmpty() && ourAsks.isEmpty())) {
            showQueues();
            matchCrossing();
        }
    }

    void onTrade(OrderSide aggressor, long priceTicks, long lots) {
        if (priceTicks <= 0 || lots <= 0) {
            return;
        }
        bids.onTrade(priceTicks);
        asks.onTrade(priceTicks);
        ourBids.onTrade(priceTicks, lots, aggressor == OrderSide.SELL);
        ourAsks.onTrade(priceTicks, lots, aggressor == OrderSide.BUY);
    }

    void onDepthBegin(long sequence, boolean newSnapshot) {
        depthSequence = sequence;
        isSnapshot = newSnapshot;
        hasLevels = false;
        if (newSnapshot) {
            bids.clearLevels();
            asks.clearLevels();
        }
    }

    void onDepthLevel(OrderSide side, long priceTicks, long lots) {
        if (priceTicks <= 0 || lots < 0) {
            return;
        }
        hasLevels = true;
        displayed(side).setLevel(priceTicks, lots, depthSequence);
        ours(side).onDisplayed(priceTicks, lots, depthSequence);
    }

    void onDepthEnd() {
        bids.onUpdate();
        asks.onUpdate();
        if (isSnapshot) {
            isDepthKnown = depthSequence != 0 || hasLevels; // a feed that stops logging depth clears it so
            showQueues();
        }
        matchCrossing();
    }

    void onFeedState(FeedState state) {
        isDepthKnown &= state == FeedState.SYNCED;
        isQuoteKnown &= state == FeedState.SYNCED || state == FeedState.SYNCHRONISING;
    }

    /** Forgets what our orders have taken from the displayed quantities. */
    public void restoreLiquidity() {
        bids.restoreLiquidity();
        asks.restoreLiquidity();
    }

    /** Only resting orders with a smaller id than this are matched against a crossing quote. */
    public void matchBelow(long orderId) {
        ourBids.matchBelow(orderId);
        ourAsks.matchBelow(orderId);
    }

    private void showQueues() {
        ourBids.onDisplayed(bids, basis(), sequence());
        ourAsks.onDisplayed(asks, basis(), sequence());
    }

    private void matchCrossing() {
        matchCrossing(ourBids, asks);
        matchCrossing(ourAsks, bids);
    }

    private void matchCrossing(RestingOrders ours, BookSide opposite) {
        if (!ours.isEmpty()) {
            ours.match(order ->
                    opposite.take(basis(), order.terms().priceTicks(), order.fillableLots(), sequence(), (_, _) -> {}));
        }
    }

    // What our orders do

    /** Whether an order at this price would take at once. */
    public boolean wouldTake(OrderSide side, long priceTicks) {
        return takeableLots(side, priceTicks, 1) > 0;
    }

    /** How much an order could take at once at its limit or better, at most what it wants. */
    long takeableLots(OrderSide side, long limitTicks, long wantedLots) {
        return displayed(side.opposite()).takeableLots(basis(), limitTicks, wantedLots);
    }

    /** Whether all of an order could fill at once. */
    public boolean canFill(OrderTerms terms) {
        return takeableLots(terms.side(), limitTicks(terms), terms.quantityLots()) == terms.quantityLots();
    }

    /** How much could be traded at once for so much money, in 10^-8 of the quote asset. */
    public long lotsWorth(OrderSide side, long quoteUnits) {
        return displayed(side.opposite()).lotsWorth(basis(), listing, quoteUnits);
    }

    /** What so much would cost or bring at once, in 10^-8 of the quote asset. */
    public long quoteUnits(OrderSide side, long lots) {
        final long[] units = {0};
        displayed(side.opposite())
                .forTakeable(
                        basis(),
                        lots,
                        (priceTicks, some) ->
                                units[0] = Decimals.sum(units[0], listing.notionalUnits(priceTicks, some)));
        return units[0];
    }

    /** The price of a side's so many best level, from 1; 0 where there are fewer. */
    public long levelTicks(OrderSide side, int number) {
        return displayed(side).levelTicks(basis(), number);
    }

    /** The order takes what it can. */
    public void take(PaperOrder order) {
        final OrderTerms terms = order.terms();
        displayed(terms.side().opposite())
                .take(
                        basis(),
                        displayedLimitTicks(terms),
                        order.fillableLots(),
                        sequence(),
                        (priceTicks, lots) -> fills.onFill(order, slipped(terms, priceTicks), lots, false));
    }

    /** An order that the venue keeps no record of takes what it can. */
    public void take(OrderTerms terms, BookSide.Taker taker) {
        displayed(terms.side().opposite())
                .take(
                        basis(),
                        displayedLimitTicks(terms),
                        terms.quantityLots(),
                        sequence(),
                        (priceTicks, lots) -> taker.take(slipped(terms, priceTicks), lots));
    }

    public void setSlippage(long ppm) {
        slippagePpm = ppm;
    }

    /**
     * For backtests on candles: takers trade this far from the displayed prices.
     *
     * @param withLimits whether their limits move too, because they were derived from the displayed prices
     */
    public void shiftTakers(long ticks, boolean withLimits) {
        shiftTicks = ticks;
        shiftsLimits = withLimits;
    }

    public long takerShiftTicks() {
        return shiftTicks;
    }

    /** The worst displayed price that an order takes. */
    private long displayedLimitTicks(OrderTerms terms) {
        return shiftsLimits || terms.type().isMarket() ? limitTicks(terms) : limitTicks(terms) - shiftTicks;
    }

    /** Rounded against the taker, but never beyond its limit. */
    private long slipped(OrderTerms terms, long priceTicks) {
        final long ticks = (long) Math.ceil((double) priceTicks * slippagePpm / 1e6);
        final long slippedTicks = terms.side() == OrderSide.BUY
                ? Math.min(priceTicks + ticks, displayedLimitTicks(terms))
                : Math.max(priceTicks - ticks, displayedLimitTicks(terms));
        return Math.max(1, slippedTicks + shiftTicks);
    }

    /** A market order's limit is the worst price there is. */
    static long limitTicks(OrderTerms terms) {
        if (!terms.type().isMarket()) {
            return terms.priceTicks();
        }
        return terms.side() == OrderSide.BUY ? Long.MAX_VALUE : 1;
    }

    /** The order waits, behind all that is displayed at its price. */
    public void rest(PaperOrder order) {
        final OrderSide side = order.terms().side();
        final long priceTicks = order.terms().priceTicks();
        final boolean isKnown = displayed(side).isKnown(basis(), priceTicks);
        ours(side)
                .add(
                        order,
                        sequence(),
                        isKnown ? displayed(side).displayedLots(basis(), priceTicks) : RestingOrders.UNKNOWN_QUEUE);
    }

    public void remove(PaperOrder order) {
        ours(order.terms().side()).remove(order);
    }

    // What is known

    /** What a market order of this side is worth per lot, roughly; 0 where nothing is known. */
    public long referenceTicks(OrderSide side) {
        return displayed(side.opposite()).bestTicks(basis());
    }

    /** The market's update number that the depth holds; 0 while none is known. */
    public long depthSequence() {
        return isDepthKnown ? depthSequence : 0;
    }

    /** A price of the market's, and how much is displayed there. */
    public record Level(long priceTicks, long lots) {}

    /** One side of the depth, the best level first; empty where it is not known. */
    public List<Level> levels(OrderSide side, int maxLevels) {
        final List<Level> levels = new ArrayList<>();
        if (isDepthKnown) {
            displayed(side).forEachLevel(maxLevels, (priceTicks, lots) -> levels.add(new Level(priceTicks, lots)));
        }
        return levels;
    }

    /** The best price that is displayed, and how much is there; null where nothing is known. */
    public @Nullable Level best(OrderSide side) {
        final long ticks = displayed(side).bestTicks(basis());
        return ticks == 0 ? null : new Level(ticks, displayed(side).displayedLots(basis(), ticks));
    }

    private BookSide.Basis basis() {
        if (!isDepthKnown) {
            return isQuoteKnown ? BookSide.Basis.QUOTE : BookSide.Basis.NONE;
        }
        return isQuoteKnown && quoteSequence > depthSequence ? BookSide.Basis.QUOTE_THEN_DEPTH : BookSide.Basis.DEPTH;
    }

    private long sequence() {
        return Math.max(quoteSequence, depthSequence);
    }

    private BookSide displayed(OrderSide side) {
        return side == OrderSide.BUY ? bids : asks;
    }

    private RestingOrders ours(OrderSide side) {
        return side == OrderSide.BUY ? ourBids : ourAsks;
    }
}
