package io.lockstep.compatibility.instruments;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.simulation.month.GatewayPair;
import io.lockstep.simulation.month.MonthLog;
import io.lockstep.simulation.month.Operators;
import io.lockstep.simulation.month.StrictExchange;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.FrontEnd;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.faults.FaultPlan;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A feed, the engine, a gateway and the paper venue with one instrument, in virtual time and without sockets. */
final class SweepCell implements AutoCloseable {
    static final long FEE_PPM = 1_000;

    private static final long TICK_NS = VirtualTime.SECOND / 10;
    private static final long COMPARISON_TICK_NS = 4 * TICK_NS;
    private static final long TIMEOUT_NS = 120 * VirtualTime.SECOND;
    private static final BigDecimal STANDARD_WALLET = BigDecimal.valueOf(1_000_000);
    private static final CellConfig.Limits LIMITS = Harness.SIMULATION.pairLimits(new BigDecimal("2e9"));

    final MonthLog log;
    final Operators operators;
    final StrictExchange exchange;
    private final VirtualTime time;
    private final ListedEntry entry;
    final GatewayPair gateway;
    private final MonthLog.Session feed;
    private final MarketDataWriter writer;
    private final MarketFrames toCell;
    private final List<String> story = new ArrayList<>();
    private long sequence;

    SweepCell(ListedEntry entry, FeedInstrument rules, long startNs, Path directory) {
        this.entry = entry;
        time = new VirtualTime(startNs);
        final Listing listing =
                Listings.withRoom(List.of(FrontEnd.listedRules(rules))).all().getFirst();
        exchange = new StrictExchange(
                time,
                List.of(listing.rules()),
                new Fees(FEE_PPM, FEE_PPM, FEE_PPM, FEE_PPM, true),
                0,
                FaultPlan.none());

        log = new MonthLog(time, Levels.NEWEST, Strategies::create, story::add);
        feed = log.open("FEED:feed", 1);
        writer = new MarketDataWriter(feed.writer);
        final SettledMarket settled = new SettledMarket(writer);
        settled.define(rules);
        toCell = new MarketFrames(time, entry, rules, settled);
        feed.flush();
        operators = new Operators(log, time);
        gateway = new GatewayPair(0, time, log, exchange, directory);
    }

    /** With backstops as after {@code init}, and its shard limits for a wallet that is large in every quote asset. */
    void start() {
        operators.command(DefineShard.class, "id=0 account=0 instrument=0");
        operators.command(new SetShardLimits(
                "0",
                LIMITS.maxOrder(),
                LIMITS.maxOrderNotional(),
                LIMITS.priceCollarPpm() + "ppm",
                LIMITS.maxPosition(),
                Long.toString(LIMITS.maxOrders()),
                LIMITS.windowNs() + "ns",
                LIMITS.staleAfterNs() + "ns",
                LIMITS.placeWithinNs() + "ns"));
        operators.command(SetLimit.class, "limit=BACKSTOP_PPM value=1%");
        exchange.account();
        exchange.transfer(
                entry.quoteAsset(), entry.largeValue().multiply(BigDecimal.TEN).max(STANDARD_WALLET), false);
        gateway.start(false);
        await("the gateway's start", gateway::isTrading);
    }

    /** The commands and the engine's events so far. */
    List<String> story() {
        return story;
    }

    Shard shard() {
        return log.state().shards().get(0);
    }

    /** The size grows with each quote, so that the venue refills what was taken. */
    void publishAtVenue(BigDecimal bid, BigDecimal size) {
        final FeedInstrument listed = exchange.listing(0).rules();
        final long ticks = bid.movePointLeft(listed.priceExponent()).longValueExact();
        final long lots = size.multiply(entry.contractSize())
                        .movePointLeft(listed.quantityExponent())
                        .longValueExact()
                + ++sequence * listed.quantityStepLots();
        final MarketData market = exchange.venue.marketData();
        market.feedState(0, FeedState.SYNCED);
        if (!entry.isSpot()) {
            market.mark(time.nowNs(), 0, ticks, ticks, 0, 0);
        }
        market.bestQuote(time.nowNs(), 0, sequence, ticks, lots, ticks + listed.priceStepTicks(), lots);
        market.trade(time.nowNs(), 0, Side.SELL, sequence, ticks, lots);
    }

    void publish(BigDecimal bid, BigDecimal size) {
        publishAtVenue(bid, size);
        toCell.publish(bid, size);
        writer.poll();
        feed.flush();
    }

    /** Waits until the ledger has been compared with holdings that the venue reported after this call. */
    void awaitComparison() {
        final long startNs = time.nowNs();
        await(
                COMPARISON_TICK_NS,
                "a comparison with the venue",
                () -> log.state().accounts().get(0).bookmark().comparedNs() > startNs);
    }

    void await(String what, BooleanSupplier condition) {
        await(TICK_NS, what, condition);
    }

    private void await(long tickNs, String what, BooleanSupplier condition) {
        final long untilNs = time.nowNs() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (time.nowNs() > untilNs) {
                throw new AssertionError("timed out waiting for " + what + " after\n"
                        + String.join("\n", story.subList(Math.max(0, story.size() - 20), story.size())));
            }
            time.advance(tickNs);
            gateway.sendRequests();
            exchange.poll();
            log.tick();
            gateway.poll(true);
        }
    }

    @Override
    public void close() {
        gateway.kill();
    }
}
