package io.lockstep.backtest.data;

import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Int2IntHashMap;

/** Plays the market data that a cell took from its log, which is read piece by piece. */
final class LoggedPlayback implements Playback {
    private static final int PIECE = 1 << 20;
    private static final int UNKNOWN = -1;

    private final LogReader reader;
    private final LogReader.FrameHandler frames;
    private final long begin;
    private final long end;
    private final MarketData to;
    private final Int2IntHashMap numbers = new Int2IntHashMap(UNKNOWN);

    /** The piece: each message behind its length. */
    private final ExpandableArrayBuffer piece = new ExpandableArrayBuffer(PIECE);

    private int pieceLength;
    private int nextOffset;
    private boolean hasMore = true;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BestQuoteDecoder quote = new BestQuoteDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final DepthUpdateDecoder depth = new DepthUpdateDecoder();
    private final MarkPriceDecoder mark = new MarkPriceDecoder();
    private final FeedStatusDecoder status = new FeedStatusDecoder();
    /** A feed's status has no time, so those at the log's beginning wait for the first price. */
    private final Map<Integer, FeedState> earlyStates = new TreeMap<>();

    private int number;
    private long nowNs;
    private boolean isDepthOpen;

    /**
     * @param beginNs where the reader stands; {@code feeds} stood there too
     * @param cellNumbers of the instruments that are wanted, in their order here
     */
    LoggedPlayback(
            LogReader reader, long end, long beginNs, FeedsThen feeds, List<Integer> cellNumbers, MarketData to) {
        this.reader = reader;
        frames = new LogFrames(new TakenNews(feeds, this::keep));
        this.end = end;
        this.to = to;
        begin = reader.position();
        nowNs = beginNs;
        cellNumbers.forEach(cellNumber -> numbers.put((int) cellNumber, numbers.size()));
    }

    private void keep(DirectBuffer buffer, int offset, int length) {
        piece.putInt(pieceLength, length);
        piece.putBytes(pieceLength + Integer.BYTES, buffer, offset, length);
        pieceLength += BitUtil.align(Integer.BYTES + length, Long.BYTES);
    }

    @Override
    public boolean next() throws IOException {
        do {
            while (nextOffset == pieceLength) {
                if (!hasMore || reader.position() >= end) {
                    return false;
                }
                nextOffset = 0;
                pieceLength = 0;
                hasMore = reader.read(Math.min(end, reader.position() + PIECE), frames);
            }
            final int offset = nextOffset + Integer.BYTES;
            nextOffset += BitUtil.align(Integer.BYTES + piece.getInt(nextOffset), Long.BYTES);
            wrap(offset);
            if (nowNs == 0 && number != UNKNOWN && header.templateId() == FeedStatusDecoder.TEMPLATE_ID) {
                earlyStates.put(number, status.state());
                number = UNKNOWN;
            }
        } while (number == UNKNOWN);
        return true;
    }

    private void wrap(int offset) {
        switch (header.wrap(piece, offset).templateId()) {
            case BestQuoteDecoder.TEMPLATE_ID ->
                at(quote.wrapAndApplyHeader(piece, offset, header).instrumentId(), quote.receiveTimeNs());
            case TradeDecoder.TEMPLATE_ID ->
                at(trade.wrapAndApplyHeader(piece, offset, header).instrumentId(), trade.receiveTimeNs());
            case DepthUpdateDecoder.TEMPLATE_ID ->
                at(depth.wrapAndApplyHeader(piece, offset, header).instrumentId(), depth.receiveTimeNs());
            case MarkPriceDecoder.TEMPLATE_ID ->
                at(mark.wrapAndApplyHeader(piece, offset, header).instrumentId(), mark.receiveTimeNs());
            default -> at(status.wrapAndApplyHeader(piece, offset, header).instrumentId(), nowNs);
        }
    }

    /** Feeds' clocks may differ, and go back. */
    private void at(int cellNumber, long timeNs) {
        number = numbers.get(cellNumber);
        nowNs = Math.max(nowNs, timeNs);
    }

    @Override
    public long timeNs() {
        return nowNs;
    }

    @Override
    public void tell() {
        if (!earlyStates.isEmpty()) {
            earlyStates.forEach(to::feedState);
            earlyStates.clear();
        }
        switch (header.templateId()) {
            case BestQuoteDecoder.TEMPLATE_ID ->
                to.bestQuote(
                        nowNs,
                        number,
                        quote.venueSequence(),
                        quote.bidTicks(),
                        quote.bidLots(),
                        quote.askTicks(),
                        quote.askLots());
            case TradeDecoder.TEMPLATE_ID ->
                to.trade(nowNs, number, trade.aggressor(), trade.tradeId(), trade.priceTicks(), trade.quantityLots());
            case DepthUpdateDecoder.TEMPLATE_ID -> tellDepth();
            case MarkPriceDecoder.TEMPLATE_ID ->
                to.mark(
                        nowNs,
                        number,
                        mark.markTicks(),
                        mark.indexTicks(),
                        mark.fundingRatePpb(),
                        mark.nextFundingNs());
            default -> to.feedState(number, status.state());
        }
    }

    /** An update may be in several messages. */
    private void tellDepth() {
        if (!isDepthOpen) {
            to.depthBegin(nowNs, number, depth.venueSequence(), depth.flags().snapshot());
        }
        isDepthOpen = depth.flags().more();
        for (final DepthUpdateDecoder.BidsDecoder level : depth.bids()) {
            to.depthLevel(Side.BUY, level.priceTicks(), level.quantityLots());
        }
        for (final DepthUpdateDecoder.AsksDecoder level : depth.asks()) {
            to.depthLevel(Side.SELL, level.priceTicks(), level.quantityLots());
        }
        if (!isDepthOpen) {
            to.depthEnd();
        }
    }

    @Override
    public double progress() {
        final long length = end - begin;
        return Math.min(1, (double) (reader.position() - begin) / length);
    }

    @Override
    public void close() {}
}
