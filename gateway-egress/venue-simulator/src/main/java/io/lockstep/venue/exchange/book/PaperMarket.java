package io.lockstep.venue.exchange.book;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Routes market data to each instrument's book, and ignores instruments that are not listed. */
public final class PaperMarket implements MarketData {
    private final Int2ObjectHashMap<PaperBook> books = new Int2ObjectHashMap<>();
    private final OrderRecorder recorder;
    private final FundingPayments funding;
    private final Map<Listing, MarketTape> tapes = new HashMap<>();
    private final List<MarketTape.Listener> tapeListeners = new ArrayList<>();
    private final VenueTime time;
    private Consumer<Listing> marked = _ -> {};
    private @Nullable PaperBook updating;

    public PaperMarket(VenueTime time, Listings listings, OrderRecorder recorder, FundingPayments funding) {
        this.time = time;
        this.recorder = recorder;
        this.funding = funding;
        for (final Listing listing : listings.all()) {
            books.put(listing.instrumentId(), new PaperBook(listing, recorder));
            tapes.put(listing, new MarketTape(listing));
        }
    }

    /** From here on somebody is told when a contract was valued anew. */
    public void listenToMarks(Consumer<Listing> listener) {
        marked = listener;
    }

    public void listenToTape(MarketTape.Listener listener) {
        tapeListeners.add(listener);
    }

    /** What prices are judged by: spot's average of the last minutes, USD-M's mark of them; 0 is not known. */
    public long judgedByTicks(Listing listing) {
        if (listing.market() == Market.SPOT) {
            return tape(listing).averageTicks(time.epochMs());
        }
        final PaperMark mark = funding.mark(listing);
        return mark == null || !mark.holds(time.epochNs()) ? 0 : mark.markTicks();
    }

    public MarketTape tape(Listing listing) {
        final MarketTape tape = tapes.get(listing);
        if (tape == null) {
            throw new IllegalStateException(listing + " is not listed");
        }
        return tape;
    }

    public PaperBook book(Listing listing) {
        final PaperBook book = books.get(listing.instrumentId());
        if (book == null) {
            throw new IllegalStateException(listing + " is not listed");
        }
        return book;
    }

    Collection<PaperBook> books() {
        return books.values();
    }

    @Override
    public void bestQuote(
            long receiveTimeNs,
            int instrumentId,
            long venueSequence,
            long bidTicks,
            long bidLots,
            long askTicks,
            long askLots) {
        final PaperBook book = books.get(instrumentId);
        if (book != null) {
            final Listing listing = book.listing();
            book.onQuote(
                    venueSequence, bidTicks, listing.lotsOfSource(bidLots), askTicks, listing.lotsOfSource(askLots));
            recorder.commit();
        }
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        final PaperBook book = books.get(instrumentId);
        final OrderSide side = side(aggressor);
        if (book != null && side != null) {
            final long lots = book.listing().lotsOfSource(quantityLots);
            book.onTrade(side, priceTicks, lots);
            print(book.listing(), side, tradeId, priceTicks, lots);
            recorder.commit();
        }
    }

    private void print(Listing listing, OrderSide aggressor, long tradeId, long priceTicks, long lots) {
        if (priceTicks <= 0 || lots <= 0) {
            return;
        }
        final MarketTape tape = tape(listing);
        final MarketTape.Print print = tape.add(tradeId, priceTicks, lots, time.epochMs(), aggressor == OrderSide.SELL);
        tapeListeners.forEach(listener -> listener.onPrint(tape, print));
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {
        updating = books.get(instrumentId);
        if (updating != null) {
            updating.onDepthBegin(venueSequence, isSnapshot);
        }
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        final OrderSide ofLevel = side(side);
        if (updating != null && ofLevel != null) {
            updating.onDepthLevel(ofLevel, priceTicks, updating.listing().lotsOfSource(quantityLots));
        }
    }

    @Override
    public void depthEnd() {
        if (updating != null) {
            updating.onDepthEnd();
            recorder.commit();
        }
        updating = null;
    }

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        final PaperBook book = books.get(instrumentId);
        if (book != null && book.listing().market() == Market.USDM) {
            funding.onMark(book.listing(), markTicks, indexTicks, fundingRatePpb, nextFundingNs);
            marked.accept(book.listing());
            recorder.commit();
        }
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        final PaperBook book = books.get(instrumentId);
        if (book != null) {
            book.onFeedState(state);
        }
    }

    private static @Nullable OrderSide side(Side side) {
        return switch (side) {
            case BUY -> OrderSide.BUY;
            case SELL -> OrderSide.SELL;
            case SBE_UNKNOWN, NULL_VAL -> null;
        };
    }
}
