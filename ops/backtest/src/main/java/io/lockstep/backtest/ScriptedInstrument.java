package io.lockstep.backtest;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The market data of one instrument of a {@link PaperMarket}, as the test has set it. */
final class ScriptedInstrument {
    private static final long BOOK_LOTS = 10_000_000_000L;
    private static final long TRADE_LOTS = 100_000;

    private record Level(long ticks, long lots) {}

    private final FeedInstrument rules;
    private final MarketData to;
    private final int id;

    /** The best level first; empty before the first price. */
    private List<Level> bids = List.of();

    private List<Level> asks = List.of();
    private boolean hasDepth;
    private boolean hasPublishedDepth;
    private long markTicks;
    private long fundingPpb;
    private long fundingIntervalNs;
    private long nextFundingNs;
    private long sequence;

    ScriptedInstrument(FeedInstrument rules, MarketData to) {
        this.rules = rules;
        this.to = to;
        id = rules.instrumentId();
        to.feedState(id, FeedState.SYNCED);
    }

    long ticks(String price) {
        final long ticks = Decimals.parse(price, rules.priceExponent());
        if (ticks <= 0) {
            throw new IllegalArgumentException(
                    "'" + price + "' is not a valid price: use a positive multiple of 0.01, such as 59999.5");
        }
        return ticks;
    }

    void setPrice(long ticks) {
        bids = List.of(new Level(ticks, BOOK_LOTS));
        asks = List.of(new Level(ticks + 1, BOOK_LOTS));
        hasDepth = false;
    }

    void setDepth(String bidText, String askText) {
        final List<Level> newBids = levels(bidText).reversed();
        final List<Level> newAsks = levels(askText);
        if (newBids.getFirst().ticks >= newAsks.getFirst().ticks) {
            throw new IllegalArgumentException(
                    "the bids must be below the asks, but are '" + bidText + "' and '" + askText + "'");
        }
        bids = newBids;
        asks = newAsks;
        hasDepth = true;
    }

    /** The lowest price first. */
    private List<Level> levels(String text) {
        final Map<Long, Level> levels = new TreeMap<>();
        for (final String each : text.split(",", -1)) {
            final String[] words = each.strip().split(" +at +", -1);
            final long lots = words.length == 2 ? Decimals.parse(words[0], rules.quantityExponent()) : 0;
            if (lots <= 0 || levels.put(ticks(words[1]), new Level(ticks(words[1]), lots)) != null) {
                throw new IllegalArgumentException(
                        "'" + text
                                + "' is not a valid side of a book: list quantities at different prices, such as \"0.5 at 100, 2 at 99.5\"");
            }
        }
        return List.copyOf(levels.values());
    }

    void setFunding(long nowNs, long ratePpb, long intervalNs) {
        fundingPpb = ratePpb;
        fundingIntervalNs = intervalNs;
        final long dueNs = (nowNs / intervalNs + 1) * intervalNs;
        if (nextFundingNs != 0 && dueNs > nextFundingNs) {
            nextFundingNs = 0; // the venue takes a later funding time for a payment, unless it had none
            publishMark(nowNs);
        }
        nextFundingNs = dueNs;
        publishMark(nowNs);
    }

    /** {@link Long#MAX_VALUE} without funding. */
    long nextFundingNs() {
        return nextFundingNs == 0 ? Long.MAX_VALUE : nextFundingNs;
    }

    void payFunding(long nowNs) {
        nextFundingNs += fundingIntervalNs;
        publishMark(nowNs);
    }

    private void publishMark(long nowNs) {
        if (rules.kind() != InstrumentKind.SPOT && markTicks > 0) {
            to.mark(nowNs, id, markTicks, markTicks, fundingPpb, nextFundingNs);
        }
    }

    void publishQuote(long nowNs) {
        if (bids.isEmpty()) {
            return;
        }
        final Level bid = bids.getFirst();
        final Level ask = asks.getFirst();
        markTicks = (bid.ticks + ask.ticks) / 2;
        publishMark(nowNs);
        sequence++;
        if (hasDepth) {
            to.depthBegin(nowNs, id, sequence, true);
            bids.forEach(level -> to.depthLevel(Side.BUY, level.ticks, level.lots));
            asks.forEach(level -> to.depthLevel(Side.SELL, level.ticks, level.lots));
            to.depthEnd();
        } else if (hasPublishedDepth) {
            to.depthBegin(nowNs, id, 0, true); // an empty snapshot without a sequence clears the depth
            to.depthEnd();
        }
        hasPublishedDepth = hasDepth;
        to.bestQuote(nowNs, id, sequence, bid.ticks, bid.lots, ask.ticks, ask.lots);
    }

    void publishTrade(long nowNs) {
        if (!bids.isEmpty()) {
            to.trade(nowNs, id, Side.SELL, ++sequence, bids.getFirst().ticks, TRADE_LOTS);
        }
    }
}
