package io.lockstep.simulation.world;

import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.services.PlainInstrument;

/** A coin that has a constant price and no shard, and only pays fees. */
public final class FeeCoin {
    public static final String ASSET = "BNB";
    public static final long PRICE_USDT = 500;

    static final long WALLET_UNITS = 100_000_000;
    private static final long TICKS = 100 * PRICE_USDT;
    private static final long LOTS = 1_000_000;

    private FeeCoin() {}

    static FeedInstrument listed(Markets markets) {
        return new FeedInstrument(
                markets.size(),
                markets.accounts().getFirst(),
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

    static void list(Markets markets, Voice feed) {
        feed.say(PlainInstrument.encode(feed.begin(new InstrumentDefinedEncoder()), markets.size(), ASSET, LOTS)
                .venue(markets.accounts().getFirst()));
    }

    static void quote(int instrumentId, long nowNs, MarketData venue, Voice feed) {
        venue.feedState(instrumentId, FeedState.SYNCED);
        venue.bestQuote(nowNs, instrumentId, nowNs, TICKS - 1, LOTS, TICKS + 1, LOTS);
        feed.say(feed.begin(new FeedStatusEncoder()).instrumentId(instrumentId).state(FeedState.SYNCED));
        feed.say(feed.begin(new BestQuoteEncoder())
                .instrumentId(instrumentId)
                .receiveTimeNs(nowNs)
                .venueSequence(nowNs)
                .bidTicks(TICKS - 1)
                .bidLots(LOTS)
                .askTicks(TICKS + 1)
                .askLots(LOTS));
    }
}
