package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.DepthUpdateEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FinerStepSetEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.MarkPriceEncoder;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OrderFiltersSetEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.TradeEncoder;
import io.lockstep.gatewayingress.feed.PendingMarket.Mark;
import io.lockstep.gatewayingress.feed.PendingMarket.Quote;
import io.lockstep.gatewayingress.feed.PendingMarket.Trade;
import io.lockstep.process.log.LogWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes market data to the log. While the send window is full, each instrument's data is conflated in a {@link PendingMarket}, so that a
 * slow log gets fresh prices and no long queue. Commands do not come this way.
 */
public final class MarketDataWriter implements MarketData {
    /** Levels in one message; a longer update takes several. */
    static final int LEVELS = 60;

    /** Room that is kept for what is not market data. */
    private static final int RESERVED_MESSAGES = 8;

    /** Room for an instrument's conflated prices, in messages of the greatest length. */
    private static final int PRICE_MESSAGES = 3;

    private final LogWriter writer;
    private final Int2ObjectHashMap<MarketOrigin> origins = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<PendingMarket> pending = new Int2ObjectHashMap<>();

    /** The instruments that wait for room, in order of arrival, so that a busy one cannot starve the others. */
    private final Deque<PendingMarket> queue = new ArrayDeque<>();

    private final DepthLevels levels = new DepthLevels();
    private final BestQuoteEncoder bestQuote = new BestQuoteEncoder();
    private final TradeEncoder trade = new TradeEncoder();
    private final DepthUpdateEncoder depthUpdate = new DepthUpdateEncoder();
    private final MarkPriceEncoder markPrice = new MarkPriceEncoder();
    private final FeedStatusEncoder feedStatus = new FeedStatusEncoder();
    private final InstrumentDefinedEncoder instrumentDefined = new InstrumentDefinedEncoder();

    private int depthInstrumentId;
    private long depthReceiveTimeNs;
    private long depthSequence;
    private boolean depthIsSnapshot;
    private long conflated;

    /**
     * Depth of which only a part is in the log, because it is larger than what may be on its way. The rest comes next: whoever reads
     * the log finds the messages of an update together.
     */
    private PendingMarket.@Nullable Depth unfinished;

    private int finishedLevels;

    private StateListener states = (sequence, instrumentId) -> {};

    /** Told of each input that says how well an instrument is known. */
    @FunctionalInterface
    interface StateListener {
        void onState(long sequence, int instrumentId);
    }

    public MarketDataWriter(LogWriter writer) {
        this.writer = writer;
    }

    /** The origin is logged with each state of the book. Backtests and benchmarks have no live account, and leave it unknown. */
    void setOrigin(int instrumentId, MarketOrigin origin) {
        origins.put(instrumentId, origin);
    }

    void listen(StateListener listener) {
        states = listener;
    }

    /** Tells the log what an instrument is, then its filters; there must be room for two inputs. */
    public void define(FeedInstrument instrument) {
        final FeedTerms terms = instrument.terms();
        writer.commit(writer.begin(instrumentDefined)
                .instrumentId(instrument.instrumentId())
                .venue(instrument.venue())
                .kind(instrument.kind())
                .priceExponent((byte) instrument.priceExponent())
                .quantityExponent((byte) instrument.quantityExponent())
                .status(terms.status())
                .priceStepTicks(instrument.priceStepTicks())
                .quantityStepLots(instrument.quantityStepLots())
                .minQuantityLots(instrument.minQuantityLots())
                .maxQuantityLots(instrument.maxQuantityLots())
                .minNotionalUnits(instrument.minNotionalUnits())
                .maxNotionalUnits(terms.maxNotionalUnits())
                .contractUnits(terms.contractUnits())
                .bandUpPpm(terms.bandUpPpm())
                .bandDownPpm(terms.bandDownPpm())
                .makerFeePpm(terms.makerFeePpm())
                .takerFeePpm(terms.takerFeePpm())
                .fundingIntervalNs(terms.fundingIntervalNs())
                .expiryNs(terms.expiryNs())
                .symbol(instrument.symbol())
                .baseAsset(LogNames.baseAsset(instrument))
                .quoteAsset(instrument.quoteAsset())
                .settleAsset(terms.settleAsset()));
        if (!instrument.filters().equals(FeedFilters.NONE)) {
            setFilters(instrument.instrumentId(), instrument.filters());
        }
    }

    /** A cell with a member of an older build rejects this input, and trades on without the filters. */
    private void setFilters(int instrumentId, FeedFilters filters) {
        final FeedFilters.MarketOrders market = filters.marketOrders();
        writer.commit(writer.begin(new OrderFiltersSetEncoder())
                .instrumentId(instrumentId)
                .minPriceTicks(filters.minPriceTicks())
                .maxPriceTicks(filters.maxPriceTicks())
                .marketMinLots(market.minLots())
                .marketMaxLots(market.maxLots())
                .marketStepLots(market.stepLots())
                .marketHasMinNotional((short) (market.hasMinNotional() ? 1 : 0))
                .marketHasMaxNotional((short) (market.hasMaxNotional() ? 1 : 0)));
        if (filters.finerStep().step() > 0) {
            writer.commit(writer.begin(new FinerStepSetEncoder())
                    .instrumentId(instrumentId)
                    .step(filters.finerStep().step())
                    .minimum(filters.finerStep().minimum()));
        }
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
        final PendingMarket waiting = waiting(instrumentId, 1);
        if (waiting != null) {
            conflated += waiting.add(new Quote(receiveTimeNs, venueSequence, bidTicks, bidLots, askTicks, askLots));
            return;
        }
        writeQuote(receiveTimeNs, instrumentId, venueSequence, bidTicks, bidLots, askTicks, askLots);
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        final PendingMarket waiting = waiting(instrumentId, 1);
        if (waiting != null) {
            conflated += waiting.add(new Trade(receiveTimeNs, aggressor, tradeId, priceTicks, quantityLots));
            return;
        }
        writeTrade(receiveTimeNs, instrumentId, aggressor, tradeId, priceTicks, quantityLots);
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {
        depthReceiveTimeNs = receiveTimeNs;
        depthInstrumentId = instrumentId;
        depthSequence = venueSequence;
        depthIsSnapshot = isSnapshot;
        levels.clear();
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        levels.add(side, priceTicks, quantityLots);
    }

    @Override
    public void depthEnd() {
        final PendingMarket waiting = waiting(depthInstrumentId, levels.messages(LEVELS));
        if (waiting != null) {
            conflated += waiting.depth(depthReceiveTimeNs, depthSequence, depthIsSnapshot, levels);
            return;
        }
        int from = 0;
        do {
            from = writeDepth(depthReceiveTimeNs, depthInstrumentId, depthSequence, depthIsSnapshot, levels, from);
        } while (from < levels.size());
    }

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        final PendingMarket waiting = waiting(instrumentId, 1);
        if (waiting != null) {
            conflated += waiting.add(new Mark(receiveTimeNs, markTicks, indexTicks, fundingRatePpb, nextFundingNs));
            return;
        }
        writeMark(receiveTimeNs, instrumentId, markTicks, indexTicks, fundingRatePpb, nextFundingNs);
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        final PendingMarket waiting = waiting(instrumentId, 1);
        if (waiting != null) {
            conflated += waiting.state(state);
            return;
        }
        writeState(instrumentId, state);
    }

    /**
     * Another session: what has no answer yet is of a time when nobody listened, and old prices must not pass for news. So it says
     * that the markets are not known; the feed repeats every second how well it knows each.
     */
    void onSessionOpened() {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        writer.forEachUnanswered((buffer, offset) -> {
            if (header.wrap(buffer, offset).templateId() == FeedStatusEncoder.TEMPLATE_ID) {
                feedStatus
                        .wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                        .state(FeedState.STALE);
            }
        });
    }

    /** Writes what had to wait, as far as there is room. @return number of messages written */
    public int poll() {
        final long before = writer.lastSequence();
        finishDepth();
        while (!queue.isEmpty() && hasRoom(PRICE_MESSAGES)) {
            final PendingMarket waiting = queue.removeFirst();
            final int id = waiting.instrumentId();
            conflated += waiting.conflate();
            waiting.takePrices(price -> write(id, price), state -> writeState(id, state));
            if (waiting.hasDepth()) {
                unfinished = waiting.takeDepth();
                finishedLevels = 0;
                finishDepth();
            }
        }
        return (int) (writer.lastSequence() - before);
    }

    /** Whether market data is waiting for room. */
    public boolean isConflating() {
        return !queue.isEmpty();
    }

    private void write(int id, PendingMarket.Price price) {
        switch (price) {
            case Quote q ->
                writeQuote(q.timeNs(), id, q.sequence(), q.bidTicks(), q.bidLots(), q.askTicks(), q.askLots());
            case Trade t -> writeTrade(t.timeNs(), id, t.aggressor(), t.id(), t.ticks(), t.lots());
            case Mark m -> writeMark(m.timeNs(), id, m.ticks(), m.indexTicks(), m.fundingRatePpb(), m.nextFundingNs());
        }
    }

    private void finishDepth() {
        PendingMarket.Depth depth = unfinished;
        while (depth != null && writer.hasRoom(1 + RESERVED_MESSAGES)) {
            finishedLevels = writeDepth(
                    depth.receiveTimeNs(),
                    depth.instrumentId(),
                    depth.venueSequence(),
                    depth.isSnapshot(),
                    depth.levels(),
                    finishedLevels);
            depth = finishedLevels < depth.levels().size() ? depth : null;
        }
        unfinished = depth;
    }

    /** Updates that were merged into newer ones. */
    public long conflated() {
        return conflated;
    }

    private boolean hasRoom(int messages) {
        return unfinished == null && writer.hasRoom(messages + RESERVED_MESSAGES);
    }

    /** Where an instrument's news must wait; null where it can be written now. */
    private @Nullable PendingMarket waiting(int instrumentId, int messages) {
        final PendingMarket waiting = pending.get(instrumentId);
        if (waiting != null && waiting.isAny()) {
            return waiting;
        }
        if (queue.isEmpty() && hasRoom(messages)) {
            return null;
        }
        queue.addLast(pending.computeIfAbsent(instrumentId, PendingMarket::new));
        return queue.getLast();
    }

    private void writeQuote(
            long receiveTimeNs,
            int instrumentId,
            long venueSequence,
            long bidTicks,
            long bidLots,
            long askTicks,
            long askLots) {
        writer.commitMarketData(writer.begin(bestQuote)
                .instrumentId(instrumentId)
                .receiveTimeNs(receiveTimeNs)
                .venueSequence(venueSequence)
                .bidTicks(bidTicks)
                .bidLots(bidLots)
                .askTicks(askTicks)
                .askLots(askLots));
    }

    private void writeTrade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        writer.commitMarketData(writer.begin(trade)
                .instrumentId(instrumentId)
                .aggressor(aggressor)
                .receiveTimeNs(receiveTimeNs)
                .tradeId(tradeId)
                .priceTicks(priceTicks)
                .quantityLots(quantityLots));
    }

    private void writeMark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        writer.commitMarketData(writer.begin(markPrice)
                .instrumentId(instrumentId)
                .receiveTimeNs(receiveTimeNs)
                .markTicks(markTicks)
                .indexTicks(indexTicks)
                .fundingRatePpb(fundingRatePpb)
                .nextFundingNs(nextFundingNs));
    }

    private void writeState(int instrumentId, FeedState state) {
        states.onState(
                writer.commit(writer.begin(feedStatus)
                        .instrumentId(instrumentId)
                        .state(state)
                        .marketOrigin(origins.getOrDefault(instrumentId, MarketOrigin.UNKNOWN))),
                instrumentId);
    }

    /** Writes one message of it. @return the first level that is not in the log yet */
    private int writeDepth(
            long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot, DepthLevels all, int from) {
        final int to = Math.min(all.size(), from + LEVELS);
        writer.begin(depthUpdate)
                .instrumentId(instrumentId)
                .receiveTimeNs(receiveTimeNs)
                .venueSequence(venueSequence);
        depthUpdate.flags().clear().snapshot(isSnapshot && from == 0).more(to < all.size());
        final DepthUpdateEncoder.BidsEncoder bids = depthUpdate.bidsCount(all.count(Side.BUY, from, to));
        for (int i = from; i < to; i++) {
            if (all.side(i) == Side.BUY) {
                bids.next().priceTicks(all.priceTicks(i)).quantityLots(all.quantityLots(i));
            }
        }
        final DepthUpdateEncoder.AsksEncoder asks = depthUpdate.asksCount(all.count(Side.SELL, from, to));
        for (int i = from; i < to; i++) {
            if (all.side(i) == Side.SELL) {
                asks.next().priceTicks(all.priceTicks(i)).quantityLots(all.quantityLots(i));
            }
        }
        writer.commitMarketData(depthUpdate);
        return to;
    }
}
