package io.lockstep.backtest.cell;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.MarketInputs;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes market data to the venue, which matches resting orders, and then to the engine. Quotes and trades are applied to the
 * engine directly; the rarer events are encoded as a feed encodes them.
 */
final class VirtualFeed implements MarketData {
    private static final int SOURCE = 1;
    private static final int WINDOW = 1 << 20;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    /** A mark announces the next funding time within this long after a payment. */
    private static final long ANNOUNCED_NS = TimeUnit.MINUTES.toNanos(1);

    private final VirtualLog log;
    private final Slots<FeedInstrument> definitions = new Slots<>();
    private final LogWriter writer = new LogWriter(SOURCE, 1, WINDOW);
    private final SettledMarket engine = new SettledMarket(new MarketDataWriter(writer));
    private final MarketInputs direct;
    private final Slots<SimulatedInstrument> instruments;
    private final LogWriter.Ingress ingress;

    /** The venue whose depth update is in progress. */
    private @Nullable MarketData updating;

    VirtualFeed(VirtualLog log, Slots<SimulatedInstrument> instruments) {
        this.instruments = instruments;
        direct = log.engine().market();
        this.log = log;
        ingress = log.open("FEED:feed", (buffer, offset, length) -> writer.onMessage(log.nowNs(), buffer, offset));
        writer.onSessionOpened(log.nowNs());
        send();
    }

    /** Makes the engine count an instrument in its present ticks, and not in finer ones. */
    void keepUnits(FeedInstrument instrument) {
        engine.settle(instrument.instrumentId(), Units.of(instrument));
    }

    void define(FeedInstrument instrument) {
        definitions.put(instrument.instrumentId(), instrument);
        engine.define(instrument);
        send();
    }

    private void send() {
        while (writer.poll(log.nowNs(), ingress) > 0) {
            log.deliver();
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
        final SimulatedInstrument instrument = instruments.find(instrumentId);
        if (instrument == null) {
            return;
        }
        venue(instrument).bestQuote(receiveTimeNs, instrumentId, venueSequence, bidTicks, bidLots, askTicks, askLots);
        instrument.candleLengthNs(0);
        instrument.margin().onTick(log.nowNs(), bidTicks > 0 && askTicks > 0 ? (bidTicks + askTicks) / 2 : 0);
        log.beginDirectInput();
        direct.onBestQuote(
                SOURCE,
                receiveTimeNs,
                instrumentId,
                venueSequence,
                instrument.toEngine(bidTicks),
                bidLots,
                instrument.toEngine(askTicks),
                askLots);
        log.endDirectInput();
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        final SimulatedInstrument instrument = instruments.find(instrumentId);
        if (instrument == null || (aggressor != Side.BUY && aggressor != Side.SELL)) {
            return;
        }
        venue(instrument).trade(receiveTimeNs, instrumentId, aggressor, tradeId, priceTicks, quantityLots);
        instrument.margin().onTick(log.nowNs(), priceTicks);
        log.beginDirectInput();
        direct.onTrade(
                SOURCE,
                receiveTimeNs,
                instrumentId,
                aggressor == Side.BUY
                        ? io.lockstep.statemachine.engine.order.Side.BUY
                        : io.lockstep.statemachine.engine.order.Side.SELL,
                tradeId,
                instrument.toEngine(priceTicks),
                quantityLots);
        log.endDirectInput();
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {
        final SimulatedInstrument instrument = instruments.find(instrumentId);
        updating = instrument == null ? null : venue(instrument);
        if (updating != null) {
            updating.depthBegin(receiveTimeNs, instrumentId, venueSequence, isSnapshot);
        }
        engine.depthBegin(receiveTimeNs, instrumentId, venueSequence, isSnapshot);
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        if (updating != null) {
            updating.depthLevel(side, priceTicks, quantityLots);
        }
        engine.depthLevel(side, priceTicks, quantityLots);
    }

    @Override
    public void depthEnd() {
        if (updating != null) {
            updating.depthEnd();
        }
        engine.depthEnd();
        send();
    }

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long givenTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        final SimulatedInstrument instrument = instruments.find(instrumentId);
        final long markTicks =
                instrument == null || indexTicks != 0 ? givenTicks : markOrEstimate(instrument, givenTicks);
        if (instrument != null) {
            venue(instrument).mark(receiveTimeNs, instrumentId, markTicks, indexTicks, fundingRatePpb, nextFundingNs);
            instrument.margin().onMark(log.nowNs(), markTicks);
            followFundingInterval(instrument.engineBook(), nextFundingNs);
        }
        engine.mark(receiveTimeNs, instrumentId, markTicks, indexTicks, fundingRatePpb, nextFundingNs);
        send();
    }

    /** A funding rate comes with the last known price as its mark. For a hedged leg whose data has stopped, that is no new price. */
    private static long markOrEstimate(SimulatedInstrument instrument, long markTicks) {
        final Book book = instrument.engineBook();
        return book.isEstimated() && markTicks == instrument.toVenue(book.bidTicks(), -1)
                ? instrument.toVenue(book.reportedTicks(), -1)
                : markTicks;
    }

    /** Exchanges change a contract's interval between 1 and 8 hours, and a live feed then defines the instrument again. */
    private void followFundingInterval(Book book, long nextFundingNs) {
        if (book.nextFundingNs() == 0
                || book.nextFundingNs() > log.nowNs() + ANNOUNCED_NS
                || log.nowNs() - book.markedNs() > ANNOUNCED_NS) {
            return;
        }
        final long stepNs = nextFundingNs - log.nowNs();
        final long intervalNs = Math.clamp((stepNs + HOUR_NS / 2) / HOUR_NS, 1, 8) * HOUR_NS;
        if (Math.abs(stepNs - intervalNs) <= ANNOUNCED_NS
                && intervalNs != book.instrument().fundingIntervalNs()) {
            setFundingInterval(book.instrument().instrumentId(), intervalNs);
        }
    }

    void setFundingInterval(int instrumentId, long intervalNs) {
        final FeedInstrument rules = definitions.get(instrumentId);
        define(rules.withTerms(rules.terms().withFundingInterval(intervalNs)));
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        final SimulatedInstrument instrument = instruments.find(instrumentId);
        if (instrument != null) {
            venue(instrument).feedState(instrumentId, state);
        }
        engine.feedState(instrumentId, state);
        send();
    }

    private static MarketData venue(SimulatedInstrument instrument) {
        return instrument.exchange().venue().marketData();
    }
}
