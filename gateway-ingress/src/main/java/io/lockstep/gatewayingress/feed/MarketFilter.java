package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.DataNeed;
import io.lockstep.codecs.outbox.MarketDataNeedsDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.gatewayingress.feed.protocol.BookSide;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the market data that the leader's {@code MarketDataNeeds} request; everything until the first arrives. At {@link
 * DataNeed#PRICES} every change of a price still passes at once, and the leader requests {@link DataNeed#TICKS} for a stop that
 * a repeated price would trigger.
 */
public final class MarketFilter implements MarketData {
    /** Quotes that change only a quantity pass at this interval. */
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(1);

    /** The further digits of a receive time would take a sixth of the compressed log. */
    private static final long TIME_STEP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final class Instrument {
        private final TradeMerger trades;
        private final BookSide bids = new BookSide(true);
        private final BookSide asks = new BookSide(false);
        private DataNeed need = DataNeed.ALL;
        private FeedState state = FeedState.STALE;
        private long quoteSequence;
        private boolean isDepthDropped;
        private long bidTicks;
        private long askTicks;
        private long refreshNs;

        Instrument(int id) {
            trades = new TradeMerger(id, next);
        }

        long rounded(long timeNs) {
            return need == DataNeed.PRICES ? timeNs - timeNs % TIME_STEP_NS : timeNs;
        }
    }

    private final MarketData next;
    private final boolean recordsAll;
    private final BooleanSupplier isConflating;
    private final IntConsumer resynchronise;
    private final Int2ObjectHashMap<Instrument> instruments = new Int2ObjectHashMap<>();
    private final IntFunction<Instrument> newInstrument = Instrument::new;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MarketDataNeedsDecoder needs = new MarketDataNeedsDecoder();
    private long nowNs;
    private long logClockOffsetNs;
    private Set<Integer> released = Set.of();

    // The depth update in progress.
    private @Nullable Instrument updated;
    private int depthInstrumentId;
    private long depthTimeNs;
    private long depthSequence;
    private boolean passesDepth;

    /** Holds the latest price change, while the trades that were received with it are added. */
    private @Nullable TradeMerger newRun;

    /**
     * @param recordsAll whether only mandatory needs apply
     * @param isConflating whether {@code next} merges depth updates at the moment, and would lose their best prices
     * @param resynchronise makes the venue send an instrument's whole depth again
     */
    public MarketFilter(MarketData next, boolean recordsAll, BooleanSupplier isConflating, IntConsumer resynchronise) {
        this.isConflating = isConflating;
        this.next = next;
        this.recordsAll = recordsAll;
        this.resynchronise = resynchronise;
    }

    /** Drops all data of these instruments, from the next needs on. */
    public void release(Set<Integer> instrumentIds) {
        released = instrumentIds;
    }

    /** Sets the feed's time for the calls that follow. */
    public void onTime(long timeNs) {
        nowNs = timeNs;
    }

    /** To be called after the frames that were waiting have been read. */
    public void endBatch() {
        if (newRun != null) {
            newRun.publish();
            newRun = null;
        }
    }

    /** Publishes the merged trades that are due. To be called several times a second. */
    public void onTimer() {
        for (final Instrument instrument : instruments.values()) {
            instrument.trades.flushIfDue(nowNs + logClockOffsetNs);
        }
    }

    /** Takes any message of the feed's session, and returns whether it held needs. */
    public boolean onMessage(DirectBuffer buffer, int offset) {
        if (header.wrap(buffer, offset).templateId() != MarketDataNeedsDecoder.TEMPLATE_ID) {
            return false;
        }
        logClockOffsetNs = needs.wrapAndApplyHeader(buffer, offset, header).logTimeNs() - nowNs;
        final boolean applies = !recordsAll || needs.mandatory() != 0;
        for (final MarketDataNeedsDecoder.InstrumentsDecoder each : needs.instruments()) {
            final Instrument instrument = instruments.get(each.instrumentId());
            if (instrument != null) {
                // The leader requests more than prices for a position on a retired shard.
                final boolean isReleased =
                        each.need() == DataNeed.PRICES && !released.isEmpty() && released.contains(each.instrumentId());
                final DataNeed need = isReleased ? DataNeed.NONE : applies ? each.need() : DataNeed.ALL;
                instrument.trades.setBarLength(
                        need == DataNeed.PRICES ? TimeUnit.SECONDS.toNanos(each.barSeconds()) : 0);
                if (need != instrument.need) {
                    change(each.instrumentId(), instrument, need);
                }
            }
        }
        return true;
    }

    private void change(int id, Instrument instrument, DataNeed need) {
        final boolean lacksData =
                instrument.need == DataNeed.NONE || (need == DataNeed.ALL && instrument.isDepthDropped);
        instrument.need = need;
        instrument.refreshNs = 0;
        if (need == DataNeed.NONE) {
            next.feedState(id, FeedState.STALE);
        } else if (lacksData) {
            resynchronise.accept(id);
        }
    }

    private Instrument instrument(int id) {
        return instruments.computeIfAbsent(id, newInstrument);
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
        final Instrument instrument = instrument(instrumentId);
        final boolean isOutdated = venueSequence < instrument.quoteSequence;
        instrument.quoteSequence = Math.max(venueSequence, instrument.quoteSequence);
        final boolean isRepetition =
                bidTicks == instrument.bidTicks && askTicks == instrument.askTicks && nowNs < instrument.refreshNs;
        final boolean isDropped = switch (instrument.need) {
            case NONE -> true;
            case PRICES -> isOutdated || isRepetition;
            case TICKS -> isOutdated;
            default -> isOutdated && isConflating.getAsBoolean();
        };
        if (isDropped) {
            return;
        }
        instrument.bidTicks = bidTicks;
        instrument.askTicks = askTicks;
        instrument.refreshNs = nowNs + REFRESH_NS;
        endBatch();
        next.bestQuote(
                instrument.rounded(receiveTimeNs), instrumentId, venueSequence, bidTicks, bidLots, askTicks, askLots);
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        final Instrument instrument = instrument(instrumentId);
        if (newRun != instrument.trades) {
            endBatch();
        }
        if (instrument.need != DataNeed.NONE
                && instrument.trades.add(
                        nowNs + logClockOffsetNs,
                        instrument.rounded(receiveTimeNs),
                        aggressor,
                        tradeId,
                        priceTicks,
                        quantityLots)) {
            newRun = instrument.trades;
        }
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {
        final Instrument instrument = instrument(instrumentId);
        updated = instrument;
        depthInstrumentId = instrumentId;
        depthTimeNs = receiveTimeNs;
        depthSequence = venueSequence;
        if (isSnapshot) {
            instrument.bids.clear();
            instrument.asks.clear();
        }
        passesDepth = instrument.need == DataNeed.ALL && (isSnapshot || !instrument.isDepthDropped);
        if (passesDepth) {
            next.depthBegin(receiveTimeNs, instrumentId, venueSequence, isSnapshot);
        } else if (!instrument.isDepthDropped) {
            next.depthBegin(
                    receiveTimeNs, instrumentId, 0, true); // an empty snapshot without a number makes the depth unknown
            next.depthEnd();
        }
        instrument.isDepthDropped = !passesDepth;
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        if (updated != null) {
            (side == Side.BUY ? updated.bids : updated.asks).set(priceTicks, quantityLots);
        }
        if (passesDepth) {
            next.depthLevel(side, priceTicks, quantityLots);
        }
    }

    @Override
    public void depthEnd() {
        if (passesDepth) {
            next.depthEnd();
        }
        if (updated != null && depthSequence > updated.quoteSequence) {
            quoteFromDepth(updated);
        }
    }

    /** Depth can arrive milliseconds before the same change as a quote. The engine would take its best prices, so they pass. */
    private void quoteFromDepth(Instrument instrument) {
        final BookSide bids = instrument.bids;
        final BookSide asks = instrument.asks;
        if (bids.size() == 0 || asks.size() == 0 || bids.priceTicks(0) >= asks.priceTicks(0)) {
            return;
        }
        instrument.quoteSequence = depthSequence;
        if (!passesDepth || isConflating.getAsBoolean()) {
            bestQuote(
                    depthTimeNs,
                    depthInstrumentId,
                    depthSequence,
                    bids.priceTicks(0),
                    bids.quantityLots(0),
                    asks.priceTicks(0),
                    asks.quantityLots(0));
        }
    }

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        if (instrument(instrumentId).need != DataNeed.NONE) {
            next.mark(receiveTimeNs, instrumentId, markTicks, indexTicks, fundingRatePpb, nextFundingNs);
        }
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        final Instrument instrument = instrument(instrumentId);
        if (state != instrument.state) {
            instrument.state = state;
            instrument.quoteSequence = state == FeedState.SYNCED ? instrument.quoteSequence : 0;
            instrument.refreshNs = 0;
            instrument.trades.flush();
        }
        if (instrument.need != DataNeed.NONE) {
            next.feedState(instrumentId, state);
        }
    }
}
