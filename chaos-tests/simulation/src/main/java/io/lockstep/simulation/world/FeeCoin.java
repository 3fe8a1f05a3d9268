package io.lockstep.simulation.world;

import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;

/** A coin that has a constant price and no shard, and only pays fees. */
public final class FeeCoin {
    public static final String ASSET = "BNB";
    public static final long PRICE_USDT = 500;
    static final int INSTRUMENT = TradedWorld.SHARDS;
    static final long WALLET_UNITS = 100_000_000;
    private static final long TICKS = 100 * PRICE_USDT;
    private static final long LOTS = 1_000_000;

    private FeeCoin() {}

    static FeedInstrument listed(Exchange exchange) {
        return new FeedInstrument(
                INSTRUMENT,
                exchange.spot(),
                InstrumentKind.SPOT,
                ASSET + "USDT",
                ASSET,
                "USDT",
                -2,
                -5,
                1,
                1,
                1,
                LOTS,
                0,
                FeedTerms.spot("USDT"));
    }

    static void list(Exchange exchange, Voice feed) {
        feed.say(PlainInstrument.encode(feed.begin(new InstrumentDefinedEncoder()), INSTRUMENT, ASSET, LOTS)
                .venue(exchange.spot()));
    }

    static void quote(long nowNs, MarketData venue, Voice feed) {
        venue.feedState(INSTRUMENT, FeedState.SYNCED);
        venue.bestQuote(nowNs, INSTRUMENT, nowNs, TICKS - 1, LOTS, TICKS + 1, LOTS);
        feed.say(feed.begin(new FeedStatusEncoder()).instrumentId(INSTRUMENT).state(FeedState.SYNCED));
        feed.say(feed.begin(new BestQuoteEncoder())
                .instrumentId(INSTRUMENT)
                .receiveTimeNs(nowNs)
                .venueSequence(nowNs)
                .bidTicks(TICKS - 1)
                .bidLots(LOTS)
                .askTicks(TICKS + 1)
                .askLots(LOTS));
    }
}
