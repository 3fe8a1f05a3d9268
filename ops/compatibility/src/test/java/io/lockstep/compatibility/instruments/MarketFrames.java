package io.lockstep.compatibility.instruments;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.simulation.world.VirtualTime;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Publishes an instrument's prices as its exchange's stream frames, through the feed's decoder. */
final class MarketFrames {
    /** A quote, a trade, and for derivatives the mark price. */
    private static final String BINANCE = """
        {'e':'bookTicker','u':<id>,'s':'<symbol>','b':'<bid>','B':'<size>','a':'<ask>','A':'<size>','T':<ms>,'E':<ms>}
        {'e':'trade','E':<ms>,'T':<ms>,'s':'<symbol>','t':<id>,'p':'<bid>','q':'<size>','m':true}
        {'e':'markPriceUpdate','E':<ms>,'s':'<symbol>','p':'<bid>','i':'<bid>','r':'0','T':<funding>}""";

    private static final String OKX = """
        {'arg':{'channel':'bbo-tbt','instId':'<symbol>'},'data':[{'asks':[['<ask>','<size>','0','1']],'bids':[['<bid>','<size>','0','1']],'ts':'<ms>','seqId':<id>}]}
        {'arg':{'channel':'trades','instId':'<symbol>'},'data':[{'instId':'<symbol>','tradeId':'<id>','px':'<bid>','sz':'<size>','side':'sell','ts':'<ms>'}]}
        {'arg':{'channel':'mark-price','instId':'<symbol>'},'data':[{'instId':'<symbol>','markPx':'<bid>','ts':'<ms>'}]}
        {'arg':{'channel':'funding-rate','instId':'<symbol>'},'data':[{'instId':'<symbol>','fundingRate':'0','fundingTime':'<funding>','ts':'<ms>'}]}""";

    private static final String BYBIT = """
        {'topic':'orderbook.1.<symbol>','type':'snapshot','ts':<ms>,'data':{'s':'<symbol>','b':[['<bid>','<size>']],'a':[['<ask>','<size>']],'u':<id>,'seq':<id>}}
        {'topic':'publicTrade.<symbol>','type':'snapshot','ts':<ms>,'data':[{'T':<ms>,'s':'<symbol>','S':'Sell','v':'<size>','p':'<bid>','i':'<id>'}]}
        {'topic':'tickers.<symbol>','type':'snapshot','ts':<ms>,'data':{'symbol':'<symbol>','markPrice':'<bid>','indexPrice':'<bid>','fundingRate':'0','nextFundingTime':'<funding>'}}""";

    private static final long FUNDING_MS = 8 * 3_600_000;

    private final VirtualTime time;
    private final ListedEntry entry;
    private final MarketData out;
    private final FeedProtocol<?> decoder;
    private final List<String> templates;
    private long sequence;

    MarketFrames(VirtualTime time, ListedEntry entry, FeedInstrument rules, MarketData out) {
        this.time = time;
        this.entry = entry;
        this.out = out;
        decoder = FeedAdapter.playback(List.of(rules), FeedSettings.STANDARD, out);
        decoder.onConnected(entry.venue(), time.nowNs());
        final String all = switch (entry.venue()) {
            case OKX_SPOT, OKX_SWAP -> OKX;
            case BYBIT_SPOT, BYBIT_LINEAR -> BYBIT;
            default -> BINANCE;
        };
        templates = all.replace('\'', '"')
                .replace("<symbol>", entry.symbol())
                .lines()
                .limit(entry.isSpot() ? 2 : Long.MAX_VALUE)
                .toList();
    }

    /** The ask is one tick above the bid. */
    void publish(BigDecimal bid, BigDecimal size) {
        final long nowMs = time.nowNs() / VirtualTime.MS;
        sequence++;
        for (final String template : templates) {
            final String frame = template.replace("<id>", Long.toString(sequence))
                    .replace("<ms>", Long.toString(nowMs))
                    .replace("<funding>", Long.toString((nowMs / FUNDING_MS + 1) * FUNDING_MS))
                    .replace("<bid>", bid.toPlainString())
                    .replace("<ask>", bid.add(entry.tick()).toPlainString())
                    .replace("<size>", size.toPlainString());
            final byte[] bytes = frame.getBytes(StandardCharsets.UTF_8);
            assertThat(decoder.onFrame(FrameKind.STREAM, entry.venue(), "", bytes, bytes.length, time.nowNs()))
                    .as(frame)
                    .isEqualTo(DropReason.NONE);
        }
        out.feedState(0, FeedState.SYNCED); // no depth is sent, for which the decoder would wait
    }
}
