package io.lockstep.benchmarks.data;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.MarketData;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/** Rewrites a market as Bybit's messages, so that its decoder is measured on the same data. */
final class BybitFrames implements MarketData {
    final Map<Integer, FeedInstrument> instruments = new TreeMap<>();
    final List<FeedBench.Frame> frames = new ArrayList<>();

    private final Map<Integer, Long> updateIds = new HashMap<>();
    private final List<String> bids = new ArrayList<>();
    private final List<String> asks = new ArrayList<>();
    private int current;
    private boolean isSnapshot;
    private long timeMs = 1_800_000_000_000L;

    BybitFrames(List<FeedInstrument> sources) {
        for (final FeedInstrument each : sources) {
            final Venue venue = VenueRegistry.isSpot(each.venue()) ? Venue.BYBIT_SPOT : Venue.BYBIT_LINEAR;
            instruments.put(
                    each.instrumentId(),
                    new FeedInstrument(
                            each.instrumentId(),
                            venue,
                            each.kind(),
                            each.symbol(),
                            each.baseAsset(),
                            each.quoteAsset(),
                            each.priceExponent(),
                            each.quantityExponent(),
                            1,
                            1,
                            1,
                            each.maxQuantityLots(),
                            0,
                            each.terms()));
        }
    }

    @Override
    public void bestQuote(long timeNs, int id, long sequence, long bid, long bidLots, long ask, long askLots) {
        depthBegin(timeNs, id, sequence, true);
        depthLevel(Side.BUY, bid, bidLots);
        depthLevel(Side.SELL, ask, askLots);
        book(1, sequence);
    }

    @Override
    public void depthBegin(long timeNs, int id, long sequence, boolean snapshot) {
        current = id;
        isSnapshot = snapshot;
        bids.clear();
        asks.clear();
    }

    @Override
    public void depthLevel(Side side, long ticks, long lots) {
        (side == Side.BUY ? bids : asks).add("['" + price(ticks) + "','" + size(lots) + "']");
    }

    @Override
    public void depthEnd() {
        book(200, updateIds.merge(current, 1L, Long::sum));
    }

    private void book(int depth, long updateId) {
        add(
                "orderbook." + depth,
                isSnapshot,
                "{'s':'" + rules().symbol() + "','b':[" + String.join(",", bids) + "],'a':[" + String.join(",", asks)
                        + "],'u':" + updateId + ",'seq':" + timeMs + "}");
    }

    @Override
    public void trade(long timeNs, int id, Side taker, long tradeId, long ticks, long lots) {
        current = id;
        add(
                "publicTrade",
                true,
                "[{'T':%d,'s':'%s','S':'%s','v':'%s','p':'%s','i':'%s','BT':false}]"
                        .formatted(
                                timeMs,
                                rules().symbol(),
                                taker == Side.BUY ? "Buy" : "Sell",
                                size(lots),
                                price(ticks),
                                new UUID(timeMs, tradeId)));
    }

    @Override
    public void mark(long timeNs, int id, long markTicks, long indexTicks, long ratePpb, long nextFundingNs) {
        current = id;
        add("tickers", false, "{'markPrice':'" + price(markTicks) + "','indexPrice':'" + price(indexTicks) + "'}");
    }

    @Override
    public void feedState(int id, FeedState state) {}

    private void add(String topic, boolean snapshot, String data) {
        final String text = "{'topic':'" + topic + "." + rules().symbol() + "','type':'"
                + (snapshot ? "snapshot" : "delta") + "','ts':" + timeMs++ + ",'data':" + data + "}";
        frames.add(new FeedBench.Frame(
                FrameKind.STREAM, rules().venue(), "", text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private FeedInstrument rules() {
        return Objects.requireNonNull(instruments.get(current));
    }

    private String price(long ticks) {
        return Decimals.plain(ticks, rules().priceExponent());
    }

    private String size(long lots) {
        return Decimals.plain(lots, rules().quantityExponent());
    }
}
