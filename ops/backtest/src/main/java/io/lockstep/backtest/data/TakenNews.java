package io.lockstep.backtest.data;

import io.lockstep.archivetools.log.LogListener;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.DiskReportDecoder;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.LogLossReportDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginDecoder;
import io.lockstep.codecs.log.SourceHelloDecoder;
import io.lockstep.codecs.log.StateReportDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.DepthUpdate;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.session.Sources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The market data of a cell's log as far as its engine took it. Feeds send again what may be lost, and several may tell one market:
 * what the venue said counts once, and the market is known as well as the best of them knows it.
 */
final class TakenNews implements LogListener {
    /** Takes messages of {@code log.xml}. */
    @FunctionalInterface
    interface Messages {
        void onMessage(DirectBuffer buffer, int offset, int length);
    }

    /** Of an update only its place among others matters here, and not its levels. */
    private record Place(int instrumentId, long venueSequence, boolean isSnapshot, boolean hasMore)
            implements DepthUpdate {
        @Override
        public int levels() {
            return 0;
        }

        @Override
        public int bidLevels() {
            return 0;
        }

        @Override
        public long priceTicks(int level) {
            throw new IndexOutOfBoundsException(level);
        }

        @Override
        public long quantityLots(int level) {
            throw new IndexOutOfBoundsException(level);
        }
    }

    private final Sources sources;
    private final Books books;
    private final Messages to;

    /** Long updates by instrument, as far as they were told: they are passed on whole, for feeds may speak in between. */
    private final Map<Integer, List<UnsafeBuffer>> unfinished = new HashMap<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OriginDecoder origin = new OriginDecoder();
    private final SourceHelloDecoder hello = new SourceHelloDecoder();
    private final BestQuoteDecoder quote = new BestQuoteDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final DepthUpdateDecoder depth = new DepthUpdateDecoder();
    private final MarkPriceDecoder mark = new MarkPriceDecoder();
    private final FeedStatusDecoder status = new FeedStatusDecoder();
    private final UnsafeBuffer known = new UnsafeBuffer(new byte[64]);

    /** @param feeds as they stood before the first entry; nobody else changes them */
    TakenNews(FeedsThen feeds, Messages to) {
        sources = feeds.sources();
        books = feeds.books();
        this.to = to;
    }

    @Override
    public void onMessage(long position, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
        switch (header.wrap(buffer, offset).templateId()) {
            case SourceHelloDecoder.TEMPLATE_ID -> {
                hello.wrapAndApplyHeader(buffer, offset, header);
                sources.hello(sessionId, hello.sourceId(), hello.writerId());
            }
            case StateReportDecoder.TEMPLATE_ID,
                    DiskReportDecoder.TEMPLATE_ID,
                    LogLossReportDecoder.TEMPLATE_ID -> {} // of members, without a number
            default -> {
                origin.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
                if (sources.admit(sessionId, origin.sourceId(), origin.sequence()) == Sources.Admission.NEXT) {
                    take(timeNs, origin.sourceId(), buffer, offset, length);
                }
            }
        }
    }

    private void take(long nowNs, int sourceId, DirectBuffer buffer, int offset, int length) {
        switch (header.templateId()) {
            case BestQuoteDecoder.TEMPLATE_ID -> {
                quote.wrapAndApplyHeader(buffer, offset, header);
                final Book book = books.find(quote.instrumentId());
                if (book != null && book.takesQuote(sourceId, quote.venueSequence()) && isNext(book, nowNs)) {
                    to.onMessage(buffer, offset, length);
                }
            }
            case TradeDecoder.TEMPLATE_ID -> {
                trade.wrapAndApplyHeader(buffer, offset, header);
                final Book book = books.find(trade.instrumentId());
                if (book != null && book.takesTrade(sourceId, trade.tradeId(), nowNs)) {
                    to.onMessage(buffer, offset, length);
                }
            }
            case MarkPriceDecoder.TEMPLATE_ID -> {
                mark.wrapAndApplyHeader(buffer, offset, header);
                final Book book = books.find(mark.instrumentId());
                if (book != null && book.takesMark(sourceId, nowNs)) {
                    book.onMark(
                            nowNs, mark.markTicks(), mark.indexTicks(), mark.fundingRatePpb(), mark.nextFundingNs());
                    to.onMessage(buffer, offset, length);
                }
            }
            case DepthUpdateDecoder.TEMPLATE_ID -> takeDepth(nowNs, sourceId, buffer, offset, length);
            case FeedStatusDecoder.TEMPLATE_ID -> {
                status.wrapAndApplyHeader(buffer, offset, header);
                final Book book = books.find(status.instrumentId());
                if (book != null) {
                    hear(book, sourceId, FeedState.valueOf(status.state().name()), nowNs);
                }
            }
            default -> {} // no market data
        }
    }

    private boolean isNext(Book book, long nowNs) {
        return book.onQuote(
                        nowNs,
                        quote.venueSequence(),
                        quote.bidTicks(),
                        quote.bidLots(),
                        quote.askTicks(),
                        quote.askLots())
                != RejectReason.OUT_OF_SEQUENCE;
    }

    private void takeDepth(long nowNs, int sourceId, DirectBuffer buffer, int offset, int length) {
        depth.wrapAndApplyHeader(buffer, offset, header);
        final Place place = new Place(
                depth.instrumentId(),
                depth.venueSequence(),
                depth.flags().snapshot(),
                depth.flags().more());
        final Book book = books.find(place.instrumentId);
        if (book == null
                || !book.takesDepth(sourceId, place, nowNs)
                || book.onDepth(nowNs, place, 0) != RejectReason.NONE) {
            return;
        }
        if (place.isSnapshot) {
            unfinished.remove(place.instrumentId); // what was begun before it never ends
        }
        if (place.hasMore) {
            final UnsafeBuffer part = new UnsafeBuffer(new byte[length]);
            part.putBytes(0, buffer, offset, length);
            unfinished
                    .computeIfAbsent(place.instrumentId, _ -> new ArrayList<>())
                    .add(part);
            return;
        }
        final List<UnsafeBuffer> parts = unfinished.remove(place.instrumentId);
        if (parts != null) {
            parts.forEach(part -> to.onMessage(part, 0, part.capacity()));
        }
        to.onMessage(buffer, offset, length);
    }

    /** A feed says how well it knows a market: told is how well it is known then. */
    private void hear(Book book, int sourceId, FeedState state, long nowNs) {
        final FeedState best = book.hear(sourceId, state, nowNs);
        if (best != null) {
            book.onFeedState(best, sourceId, nowNs);
            final FeedStatusEncoder told = new FeedStatusEncoder()
                    .wrapAndApplyHeader(known, 0, new MessageHeaderEncoder())
                    .instrumentId(book.instrument().instrumentId())
                    .state(io.lockstep.codecs.log.FeedState.valueOf(best.name()));
            to.onMessage(known, 0, MessageHeaderEncoder.ENCODED_LENGTH + told.encodedLength());
        }
    }

    /** Nobody feeds any longer what its sources fed. */
    @Override
    public void onSessionClosed(long position, long timeNs, long sessionId) {
        for (int sourceId = 0; sourceId < sources.end(); sourceId++) {
            if (sources.release(sessionId, sourceId)) {
                for (int id = 0; id < books.end(); id++) {
                    final Book book = books.find(id);
                    if (book != null && book.feeds().has(sourceId)) {
                        hear(book, sourceId, FeedState.STALE, timeNs);
                    }
                }
            }
        }
    }

    @Override
    public void onSessionOpened(long position, long timeNs, long sessionId, byte[] encodedPrincipal) {}

    @Override
    public void onTimer(long position, long timeNs) {}

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId, int newestLevel) {}

    @Override
    public void onSnapshot(long position, long timeNs) {}
}
