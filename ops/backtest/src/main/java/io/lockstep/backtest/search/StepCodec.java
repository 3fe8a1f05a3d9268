package io.lockstep.backtest.search;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.MarkCandle;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.MarketData;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the steps of a playback to a block, and reads them back. A step is its time, its candles, and the calls that it makes on
 * {@link MarketData}.
 */
final class StepCodec implements MarketData {
    private enum Call {
        END_OF_STEP,
        QUOTE,
        TRADE,
        DEPTH_BEGIN,
        DEPTH_LEVEL,
        DEPTH_END,
        MARK,
        FEED_STATE
    }

    private static final List<Call> CALLS = List.of(Call.values());
    private static final List<Side> SIDES = List.of(Side.values());
    private static final List<FeedState> STATES = List.of(FeedState.values());

    /** Slots of the block. Numbers that are usually close to each other share one. */
    private static final int SMALL = 0;

    private static final int TIME = 1;
    private static final int SEQUENCE = 2;
    private static final int TRADE_ID = 3;
    private static final int PRICE = 4;
    private static final int LOTS = 5;
    private static final int RATE = 6;
    private static final int FUNDING_TIME = 7;

    private final Block block;

    StepCodec(Block block) {
        this.block = block;
    }

    /** The step's calls follow, then {@link #endStep}. */
    void beginStep(long timeNs, @Nullable CandleStep step) {
        block.put(TIME, timeNs).put(SMALL, step == null ? 0 : step.candles().size());
        if (step != null) {
            block.put(SMALL, step.isOpening() ? 1 : 0);
            step.candles().forEach(this::write);
        }
    }

    void endStep() {
        put(Call.END_OF_STEP);
    }

    long readTime() {
        return block.get(TIME);
    }

    @Nullable
    CandleStep readCandles() {
        final int count = small();
        if (count == 0) {
            return null;
        }
        final boolean isOpening = small() == 1;
        final TickCandle[] candles = new TickCandle[count];
        for (int i = 0; i < count; i++) {
            candles[i] = readCandle();
        }
        return new CandleStep(List.of(candles), isOpening);
    }

    /** Repeats the remaining calls of the step. */
    void readCalls(MarketData to) {
        for (Call call = CALLS.get(small()); call != Call.END_OF_STEP; call = CALLS.get(small())) {
            switch (call) {
                case QUOTE -> to.bestQuote(readTime(), small(), block.get(SEQUENCE), price(), lots(), price(), lots());
                case TRADE -> to.trade(readTime(), small(), SIDES.get(small()), block.get(TRADE_ID), price(), lots());
                case DEPTH_BEGIN -> to.depthBegin(readTime(), small(), block.get(SEQUENCE), small() == 1);
                case DEPTH_LEVEL -> to.depthLevel(SIDES.get(small()), price(), lots());
                case DEPTH_END -> to.depthEnd();
                case MARK -> to.mark(readTime(), small(), price(), price(), block.get(RATE), block.get(FUNDING_TIME));
                case FEED_STATE -> to.feedState(small(), STATES.get(small()));
                case END_OF_STEP -> {}
            }
        }
    }

    private void write(TickCandle candle) {
        block.put(SMALL, candle.instrumentId()).put(SEQUENCE, candle.sequence());
        block.put(TIME, candle.openNs()).put(TIME, candle.closeNs());
        block.put(PRICE, candle.open())
                .put(PRICE, candle.high())
                .put(PRICE, candle.low())
                .put(PRICE, candle.close());
        block.put(LOTS, candle.volumeLots()).put(LOTS, candle.quoteLots()).put(SMALL, candle.movesPrice() ? 1 : 0);
        final MarkCandle marks = candle.marks();
        block.put(SMALL, marks == null ? 0 : 1);
        if (marks != null) {
            block.put(TIME, marks.openNs())
                    .put(TIME, marks.closeNs())
                    .put(PRICE, marks.low())
                    .put(PRICE, marks.high());
        }
    }

    private TickCandle readCandle() {
        return new TickCandle(
                small(),
                block.get(SEQUENCE),
                readTime(),
                readTime(),
                price(),
                price(),
                price(),
                price(),
                lots(),
                lots(),
                small() == 1,
                small() == 0 ? null : new MarkCandle(readTime(), readTime(), price(), price()));
    }

    private int small() {
        return (int) block.get(SMALL);
    }

    private long price() {
        return block.get(PRICE);
    }

    private long lots() {
        return block.get(LOTS);
    }

    @SuppressWarnings("EnumOrdinal") // a block is read by the process that wrote it
    private Block put(Enum<?> value) {
        return block.put(SMALL, value.ordinal());
    }

    private Block begin(Call call, long timeNs, int instrumentId) {
        return put(call).put(TIME, timeNs).put(SMALL, instrumentId);
    }

    @Override
    public void bestQuote(
            long timeNs, int instrumentId, long sequence, long bidTicks, long bidLots, long askTicks, long askLots) {
        begin(Call.QUOTE, timeNs, instrumentId).put(SEQUENCE, sequence);
        block.put(PRICE, bidTicks).put(LOTS, bidLots).put(PRICE, askTicks).put(LOTS, askLots);
    }

    @Override
    public void trade(long timeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        begin(Call.TRADE, timeNs, instrumentId);
        put(aggressor).put(TRADE_ID, tradeId).put(PRICE, priceTicks).put(LOTS, quantityLots);
    }

    @Override
    public void depthBegin(long timeNs, int instrumentId, long sequence, boolean isSnapshot) {
        begin(Call.DEPTH_BEGIN, timeNs, instrumentId).put(SEQUENCE, sequence).put(SMALL, isSnapshot ? 1 : 0);
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        put(Call.DEPTH_LEVEL);
        put(side).put(PRICE, priceTicks).put(LOTS, quantityLots);
    }

    @Override
    public void depthEnd() {
        put(Call.DEPTH_END);
    }

    @Override
    public void mark(
            long timeNs, int instrumentId, long markTicks, long indexTicks, long fundingRatePpb, long nextFundingNs) {
        begin(Call.MARK, timeNs, instrumentId).put(PRICE, markTicks).put(PRICE, indexTicks);
        block.put(RATE, fundingRatePpb).put(FUNDING_TIME, nextFundingNs);
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        put(Call.FEED_STATE).put(SMALL, instrumentId);
        put(state);
    }
}
