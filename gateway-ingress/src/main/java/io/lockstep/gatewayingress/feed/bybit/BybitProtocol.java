package io.lockstep.gatewayingress.feed.bybit;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.live.Resubscriptions;
import io.lockstep.gatewayingress.feed.live.StreamedBook;
import io.lockstep.gatewayingress.feed.protocol.Connection;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedCounters;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.feed.protocol.InstrumentFeed;
import io.lockstep.gatewayingress.feed.protocol.Levels;
import io.lockstep.gatewayingress.feed.protocol.TradeNumbers;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Turns Bybit's public frames into market data. */
final class BybitProtocol extends FeedProtocol<StreamedBook> {
    /** The state from an instrument's earlier frames, apart from its book. */
    private static final class State {
        private final TradeNumbers trades = new TradeNumbers();
        private long markTicks;
        private long indexTicks;
        private long fundingRatePpb;
        private long nextFundingMs;
    }

    private final Frame frame = new Frame(unknownFields());
    private final Map<InstrumentFeed<StreamedBook>, State> states = new HashMap<>();
    private final MarketData out;

    BybitProtocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out, SnapshotRequests requests) {
        super(new UnknownFields());
        this.out = out;
        for (final Venue venue : List.of(Venue.BYBIT_SPOT, Venue.BYBIT_LINEAR)) {
            final Resubscriptions budget = new Resubscriptions();
            add(
                    venue,
                    instruments.stream()
                            .filter(each -> each.venue() == venue)
                            .map(each -> new InstrumentFeed<>(each, out, new StreamedBook(each, out, requests, budget)))
                            .toList(),
                    settings);
        }
    }

    @Override
    protected DropReason onStreamFrame(Connection<StreamedBook> connection, byte[] bytes, int length, long nowNs) {
        final DropReason reason = frame.read(bytes, length, connection.symbols);
        final InstrumentFeed<StreamedBook> feed = frame.feed;
        final FeedCounters counters = connection.counters;
        if (reason.provesLife()) {
            connection.onLife(feed, nowNs);
        }
        if (reason != DropReason.NONE || frame.topic == null || feed == null) {
            return drop(counters, reason);
        }
        if (frame.topic != Topic.TICKER) {
            feed.onHeard(nowNs);
        }
        final DropReason result = switch (frame.topic) {
            case QUOTE -> onQuote(feed, counters, nowNs);
            case BOOK -> onBook(feed, counters, nowNs);
            case TRADE -> onTrades(feed, counters, nowNs);
            case TICKER -> onTicker(feed, counters, nowNs);
        };
        return result == DropReason.NONE ? result : drop(counters, result);
    }

    /** Depth 1 consists of snapshots only. */
    private DropReason onQuote(InstrumentFeed<StreamedBook> feed, FeedCounters counters, long nowNs) {
        final Levels bids = frame.depth.bids;
        final Levels asks = frame.depth.asks;
        if (!frame.isSnapshot) {
            return DropReason.UNUSED_STREAM;
        }
        if (bids.size() == 0 || asks.size() == 0 || bids.quantityLots(0) == 0 || asks.quantityLots(0) == 0) {
            return DropReason.NOT_POSITIVE;
        }
        if (bids.priceTicks(0) >= asks.priceTicks(0)) {
            return DropReason.CROSSED;
        }
        if (!feed.quotes().isNew(frame.depth.lastId, nowNs)) {
            return DropReason.REPEATED;
        }
        counters.countQuote();
        out.bestQuote(
                nowNs,
                feed.instrument().instrumentId(),
                frame.depth.lastId,
                bids.priceTicks(0),
                bids.quantityLots(0),
                asks.priceTicks(0),
                asks.quantityLots(0));
        return DropReason.NONE;
    }

    private DropReason onBook(InstrumentFeed<StreamedBook> feed, FeedCounters counters, long nowNs) {
        final StreamedBook book = feed.sync();
        final boolean hasRestarted = frame.updateId == 1; // a snapshot, whatever its type
        if (hasRestarted) {
            book.reset();
        }
        if (frame.isSnapshot || hasRestarted) {
            if (!book.onSnapshot(frame.depth, frame.updateId, nowNs)) {
                return DropReason.REPEATED;
            }
            counters.countDepthSnapshot();
        } else {
            if (!book.onUpdate(frame.depth, frame.updateId - 1, frame.updateId, nowNs)) {
                return DropReason.REPEATED;
            }
            counters.countDepthUpdate();
        }
        feed.onDepth(nowNs);
        return DropReason.NONE;
    }

    private DropReason onTrades(InstrumentFeed<StreamedBook> feed, FeedCounters counters, long nowNs) {
        final TradeNumbers numbers = state(feed).trades;
        DropReason result = DropReason.REPEATED;
        for (final Frame.Trade trade : frame.trades) {
            final long number = numbers.next(trade.id(), trade.timeMs(), feed.trades(), nowNs);
            if (number > 0) {
                counters.countTrade();
                out.trade(
                        nowNs,
                        feed.instrument().instrumentId(),
                        trade.taker(),
                        number,
                        trade.priceTicks(),
                        trade.lots());
                result = DropReason.NONE;
            }
        }
        return result;
    }

    private DropReason onTicker(InstrumentFeed<StreamedBook> feed, FeedCounters counters, long nowNs) {
        final State state = state(feed);
        state.markTicks = updated(state.markTicks, frame.markTicks);
        state.indexTicks = updated(state.indexTicks, frame.indexTicks);
        state.fundingRatePpb = updated(state.fundingRatePpb, frame.fundingRatePpb);
        state.nextFundingMs = updated(state.nextFundingMs, frame.nextFundingMs);
        if (state.markTicks == 0) {
            return DropReason.UNUSED_STREAM;
        }
        counters.countMark();
        out.mark(
                nowNs,
                feed.instrument().instrumentId(),
                state.markTicks,
                state.indexTicks,
                state.fundingRatePpb,
                TimeUnit.MILLISECONDS.toNanos(state.nextFundingMs));
        return DropReason.NONE;
    }

    private State state(InstrumentFeed<StreamedBook> feed) {
        return states.computeIfAbsent(feed, _ -> new State());
    }

    private static long updated(long known, long received) {
        return received == Frame.ABSENT ? known : received;
    }

    @Override
    protected DropReason onDepthSnapshot(
            Connection<StreamedBook> connection, String symbol, byte[] bytes, int length, long nowNs) {
        return drop(connection.counters, DropReason.NOT_MARKET_DATA);
    }
}
