package io.lockstep.gatewayingress.feed.acme;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.protocol.BookStatus;
import io.lockstep.gatewayingress.feed.protocol.Connection;
import io.lockstep.gatewayingress.feed.protocol.DepthChain;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.feed.protocol.InstrumentFeed;
import io.lockstep.gatewayingress.feed.protocol.SyncPhase;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Decodes Acme's frames. Each is a whole book with one level per side, so there are no updates to synchronise. */
final class AcmeFeedProtocol extends FeedProtocol<AcmeFeedProtocol.Book> {
    static final class Book implements DepthChain {
        private boolean isSynced;

        @Override
        public void reset() {
            isSynced = false;
        }

        @Override
        public void onTimer(long nowNs) {}

        @Override
        public boolean isSynced() {
            return isSynced;
        }

        @Override
        public BookStatus status(FeedInstrument instrument, FeedState state) {
            final SyncPhase phase = isSynced ? SyncPhase.SYNCED : SyncPhase.AWAITING_SNAPSHOT;
            return new BookStatus(instrument, state, phase, 0, 0, 0, 0, 0, 0, 0);
        }
    }

    private final MarketData out;

    AcmeFeedProtocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out) {
        super(new UnknownFields());
        this.out = out;
        instruments.stream()
                .map(instrument -> new InstrumentFeed<>(instrument, out, new Book()))
                .collect(Collectors.groupingBy(feed -> feed.instrument().venue()))
                .forEach((venue, feeds) -> add(venue, feeds, settings));
    }

    @Override
    protected DropReason onStreamFrame(Connection<Book> connection, byte[] bytes, int length, long nowNs) {
        try {
            final FlatJson json = FlatJson.only(FlatJson.parse(new String(bytes, 0, length, StandardCharsets.UTF_8)));
            final InstrumentFeed<Book> feed = connection.symbols.find(json.text("symbol"));
            if (feed == null) {
                return drop(connection.counters, DropReason.UNKNOWN_SYMBOL);
            }
            final FeedInstrument rules = feed.instrument();
            final long sequence = json.number("sequence");
            final long bid = amount(json, "bid", rules.priceExponent());
            final long ask = amount(json, "ask", rules.priceExponent());
            final long lots = amount(json, "size", rules.quantityExponent());

            connection.onLife(feed, nowNs);
            connection.counters.countDepthSnapshot();
            feed.onHeard(nowNs);
            out.depthBegin(nowNs, rules.instrumentId(), sequence, true);
            out.depthLevel(Side.BUY, bid, lots);
            out.depthLevel(Side.SELL, ask, lots);
            out.depthEnd();
            out.bestQuote(nowNs, rules.instrumentId(), sequence, bid, lots, ask, lots);
            feed.sync().isSynced = true;
            feed.onDepth(nowNs);
            return DropReason.NONE;
        } catch (IOException _) {
            return drop(connection.counters, DropReason.MALFORMED);
        }
    }

    private static long amount(FlatJson json, String field, int exponent) throws IOException {
        final long amount = Decimals.parse(json.text(field), exponent);
        if (amount <= 0) {
            throw new IOException(field + " must be a positive multiple of 10^" + exponent);
        }
        return amount;
    }

    @Override
    protected DropReason onDepthSnapshot(
            Connection<Book> connection, String symbol, byte[] bytes, int length, long nowNs) {
        return drop(connection.counters, DropReason.NOT_MARKET_DATA);
    }
}
