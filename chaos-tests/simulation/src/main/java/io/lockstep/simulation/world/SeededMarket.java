package io.lockstep.simulation.world;

import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.MarkPriceEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.TradeEncoder;
import io.lockstep.gatewayingress.feed.MarketData;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Prices that walk, told to the venue and to the engine: quotes, trades between others, and marks. */
public final class SeededMarket {
    private static final long MARK_EVERY_NS = VirtualTime.SECOND;
    private static final long FUNDING_EVERY_NS = 300 * VirtualTime.SECOND;
    private static final long FUNDING_PPB = 10_000;

    private final VirtualTime time;
    private final SplittableRandom random;
    private final Markets markets;
    private final List<MarketData> venues;
    private final Voice log;
    private final long quoteNs;

    private final long[] bids;
    private final long[] asks;
    private final long[] anchors;
    private final long[] depthLots;
    private final long[] depthUntilNs;

    /** Whether all markets of a coin move together, and are quoted in turn. */
    private final boolean isLinked;

    private final boolean hasFeeCoin;
    private IntPredicate isReleased = _ -> false;
    private IntPredicate isSilent = _ -> false;
    private long quotes;
    private long earlyFundings;
    private long extraLots;
    private boolean isHedged;
    private boolean tradesOnJumps;
    private boolean publishesTrades;
    private long quotedNs;
    private long markedNs;
    private long sequence;

    SeededMarket(
            VirtualTime time, SplittableRandom random, List<MarketData> venues, Voice log, WorldSettings settings) {
        this.time = time;
        this.random = random;
        this.venues = venues;
        markets = settings.markets();
        anchors = markets.all().stream().mapToLong(TradedMarket::firstTicks).toArray();
        bids = anchors.clone();
        asks = anchors.clone();
        depthLots = new long[anchors.length];
        depthUntilNs = new long[anchors.length];
        isLinked = settings.rules().hasPrograms();
        this.log = log;
        quoteNs = settings.quoteNs();

        hasFeeCoin = settings.rules().hasFeeCoin();
    }

    /** The engine accepts an instrument's rules only from a feed. */
    public Voice feed() {
        return log;
    }

    /** The first quotes. */
    void open() {
        for (int id = 0; id < markets.size(); id++) {
            venue(id).feedState(id, FeedState.SYNCED);
            quote(id);
        }
    }

    /** The price gaps to a new level, and stays near it. */
    public void jump(int shardId, long ppm) {
        if (isLinked) {
            markets.ofCoin(markets.get(shardId).coin()).forEach(each -> move(each.id(), ppm));
        } else {
            move(instrument(shardId), ppm);
        }
    }

    /** The prices of all coins gap together. */
    public void jumpAll(long ppm) {
        markets.all().forEach(each -> move(each.id(), ppm));
    }

    /** The feed publishes nothing of an instrument while this holds. Its price moves on at the exchange. */
    public void silence(IntPredicate instruments) {
        isSilent = instruments;
    }

    public boolean isSilent(int id) {
        return isSilent.test(id);
    }

    private MarketData venue(int id) {
        return venues.get(markets.get(id).exchangeIndex());
    }

    private void move(int id, long ppm) {
        final long ticks = anchors[id] * ppm / 1_000_000;
        anchors[id] += ticks;
        bids[id] += ticks;
        asks[id] += ticks;
        quote(id);
        if (tradesOnJumps) {
            trade(id);
        }
    }

    /** For half a second, both sides of the book have this size. */
    public void holdDepth(int id, long lots) {
        depthLots[id] = lots;
        depthUntilNs[id] = time.nowNs() + VirtualTime.SECOND / 2;
        quote(id);
    }

    /** From now on, each quote is large enough for any position. */
    public void deepen() {
        extraLots = 1_000_000;
    }

    /** A jump then triggers the venue's stops together with the engine's. */
    void tradeOnJumps() {
        tradesOnJumps = true;
    }

    /** The feed then reports trades too, which trigger stops by default. */
    public void publishTrades() {
        tradesOnJumps = true;
        publishesTrades = true;
    }

    /** The feed ends the prices of an instrument while this holds, as it does for a retired pair. */
    public void release(IntPredicate instruments) {
        isReleased = instruments;
    }

    /** The next mark price settles a funding payment. */
    public void payFunding() {
        earlyFundings++;
    }

    private void publish(int id, MessageEncoderFlyweight message) {
        if (!isReleased.test(id) && !isSilent.test(id)) {
            log.say(message);
        }
    }

    void hedge() {
        isHedged = true;
    }

    public boolean isHedged() {
        return isHedged;
    }

    public int instrument(int shardId) {
        return TradedWorld.instrument(shardId, isHedged);
    }

    public long bidTicks(int shardId) {
        return bids[instrument(shardId)];
    }

    public long askTicks(int shardId) {
        return asks[instrument(shardId)];
    }

    void poll() {
        if (time.nowNs() - quotedNs >= quoteNs) {
            quotedNs = time.nowNs();
            final int id = isLinked ? (int) (quotes++ % markets.size()) : random.nextInt(markets.size());
            if (isLinked ? quotes / markets.size() % 2 == 0 : random.nextInt(4) == 0) {
                trade(id);
            }
            quote(id);
        }
        if (time.nowNs() - markedNs >= MARK_EVERY_NS) {
            markedNs = time.nowNs();
            if (hasFeeCoin) {
                FeeCoin.quote(markets.size(), markedNs, venues.getFirst(), log);
            }
            for (int id = 0; id < markets.size(); id++) {
                if (!isSilent.test(id)) {
                    heartbeat(id);
                }
                if (!markets.get(id).isSpot()) {
                    mark(id);
                }
            }
        }
    }

    /** As a feed says it now and then: whose session was lost, its books are stale until it says that they are not. */
    private void heartbeat(int id) {
        log.say(log.begin(new FeedStatusEncoder())
                .instrumentId(id)
                .state(isReleased.test(id) ? FeedState.STALE : FeedState.SYNCED));
    }

    /** Goes back to where prices began, a little at a time, so that no limit of price is ever near. */
    private void quote(int id) {
        final long start = anchors[id];
        final long middle = (bids[id] + asks[id]) / 2;
        final long step = Math.max(1, start / 20_000);
        final long next = middle + random.nextLong(-step, step + 1) + (start - middle) / 50;
        final long halfSpread = 1 + random.nextLong(start / 50_000 + 1);
        bids[id] = next - halfSpread;
        asks[id] = next + halfSpread;
        final long bidLots = quotedLots(id);
        final long askLots = quotedLots(id);
        sequence++;
        venue(id).bestQuote(time.nowNs(), id, sequence, bids[id], bidLots, asks[id], askLots);
        publish(
                id,
                log.begin(new BestQuoteEncoder())
                        .instrumentId(id)
                        .receiveTimeNs(time.nowNs())
                        .venueSequence(sequence)
                        .bidTicks(bids[id])
                        .bidLots(bidLots)
                        .askTicks(asks[id])
                        .askLots(askLots));
    }

    private long quotedLots(int id) {
        return time.nowNs() < depthUntilNs[id] ? depthLots[id] : extraLots + inSteps(id, random.nextLong(1, 500));
    }

    private void trade(int id) {
        sequence++;
        final boolean isSale = random.nextBoolean();
        final Side aggressor = isSale ? Side.SELL : Side.BUY;
        final long ticks = isSale ? bids[id] : asks[id];
        final long lots = inSteps(id, random.nextLong(1, 1_000));
        venue(id).trade(time.nowNs(), id, aggressor, sequence, ticks, lots);
        if (publishesTrades) {
            publish(
                    id,
                    log.begin(new TradeEncoder())
                            .instrumentId(id)
                            .aggressor(aggressor)
                            .receiveTimeNs(time.nowNs())
                            .tradeId(sequence)
                            .priceTicks(ticks)
                            .quantityLots(lots));
        }
    }

    private long inSteps(int id, long lots) {
        final long stepLots = markets.get(id).stepLots();
        return Math.ceilDiv(lots, stepLots) * stepLots;
    }

    private void mark(int id) {
        final long middle = (bids[id] + asks[id]) / 2;
        final long nextFundingNs = (time.nowNs() / FUNDING_EVERY_NS + 1 + earlyFundings) * FUNDING_EVERY_NS;
        venue(id).mark(time.nowNs(), id, middle, middle, FUNDING_PPB, nextFundingNs);
        publish(
                id,
                log.begin(new MarkPriceEncoder())
                        .instrumentId(id)
                        .receiveTimeNs(time.nowNs())
                        .markTicks(middle)
                        .indexTicks(middle)
                        .fundingRatePpb(FUNDING_PPB)
                        .nextFundingNs(nextFundingNs));
    }
}
