package io.lockstep.simulation.month;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.process.net.Mailbox;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.venue.ExchangeEvents;
import io.lockstep.venue.FrontEnd;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.server.VenueHandlers;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One market of the paper venue with realistic accounting and documented rate limits, and its account holder's app. */
final class StrictExchange {
    static final String KEY = "holder";
    static final long START_TICKS = 1_000_00;
    static final long COIN = 100_000_000;
    static final long WALLET_USDT = 1_000_000;
    static final long DEPTH_LOTS = 1_000 * COIN;
    static final long FUNDING_NS = TimeUnit.HOURS.toNanos(8);

    private static final int MAILBOX = 4_096;
    private static final VenueConfig CONFIG = VenueConfig.load(
            null,
            Stream.concat(
                            Harness.SIMULATION.settings("venue").stream(),
                            Stream.of(
                                    "limits.spot-weight-1m=6000",
                                    "limits.spot-orders-10s=100",
                                    "limits.usdm-weight-1m=2400",
                                    "limits.usdm-orders-10s=300",
                                    "limits.usdm-orders-1m=1200",
                                    "restrictions.bybit-rate-limits=true"))
                    .toList());

    final Venue market;
    final PaperVenue venue;
    final VenueHandlers handlers;
    final long[] ticks;
    private final VirtualTime time;
    private final Mailbox mailbox = new Mailbox(MAILBOX);
    private long sequence;
    private final Map<Integer, Long> bestLots = new HashMap<>();

    StrictExchange(VirtualTime time, Venue market, int symbols, long responseNs) {
        this.time = time;
        this.market = market;
        ticks = new long[symbols];
        Arrays.fill(ticks, START_TICKS);
        venue = PaperVenue.unwritten(
                time.nowNs(),
                new Listings(IntStream.range(0, symbols)
                        .mapToObj(id -> rules(id, coin(id) + "USDT", 1, 1))
                        .toList()),
                CONFIG.fees(),
                new Latency(new Latency.Bounds(0, 0, responseNs, 0), 1),
                Map.of("USDT", WALLET_USDT * COIN));
        if (CONFIG.checksFunds()) {
            venue.checkFunds();
        }
        handlers = new VenueHandlers(venue, CONFIG.server(), mailbox);
        CONFIG.frontEnds().forEach(each -> handlers.add(each.open(venue, CONFIG.server(), () -> {})));
        publish(venue.marketData());
    }

    static String coin(int id) {
        return "X" + (char) ('A' + id / 26) + (char) ('A' + id % 26);
    }

    boolean isSpot() {
        return VenueRegistry.isSpot(market);
    }

    private FeedInstrument rules(int id, String symbol, long priceStep, long quantityStep) {
        return new FeedInstrument(
                id,
                market,
                isSpot() ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                symbol,
                coin(id),
                "USDT",
                -2,
                -8,
                priceStep,
                quantityStep,
                quantityStep,
                DEPTH_LOTS,
                0,
                isSpot() ? FeedTerms.spot("USDT") : FeedTerms.perpetual("USDT"));
    }

    /** The current rules, as a feed would define them. */
    FeedInstrument definition(int id) {
        final FeedInstrument now = listing(id).rules();
        final String symbol = VenueRegistry.exchange(market)
                .find(FrontEnd.class)
                .map(frontEnd -> frontEnd.parseSymbols(List.of(now.symbol()))
                        .get(isSpot() ? 0 : 1)
                        .symbol())
                .orElse(now.symbol());
        return rules(id, symbol, now.priceStepTicks(), now.quantityStepLots()).withTerms(now.terms());
    }

    Listing listing(int id) {
        return venue.listings().all().get(id);
    }

    PaperAccount account() {
        return venue.account(KEY);
    }

    Market wallet() {
        return isSpot() ? Market.SPOT : Market.USDM;
    }

    void poll() {
        venue.advance(time.nowNs(), time.nowNs());
        mailbox.drain(MAILBOX);
        venue.advance(time.nowNs(), time.nowNs());
    }

    void publish(MarketData to) {
        for (int id = 0; id < ticks.length; id++) {
            publish(to, id, bestLots.getOrDefault(id, DEPTH_LOTS));
            if (bestLots.containsKey(id)) {
                publishDepth(to, id, bestLots.get(id));
            }
        }
    }

    /** Leaves only this quantity at the best prices, so that a larger order has two fills. 0 ends that. */
    void splitFills(int id, long lots) {
        if (lots > 0) {
            bestLots.put(id, lots);
        } else {
            bestLots.remove(id);
            venue.marketData().depthBegin(time.nowNs(), id, ++sequence, true);
            venue.marketData().depthEnd();
        }
        publish(venue.marketData());
    }

    private void publishDepth(MarketData to, int id, long lots) {
        to.depthBegin(time.nowNs(), id, ++sequence, true);
        to.depthLevel(Side.BUY, ticks[id], lots);
        to.depthLevel(Side.BUY, ticks[id] - 100, DEPTH_LOTS);
        to.depthLevel(Side.SELL, ticks[id] + 100, lots);
        to.depthLevel(Side.SELL, ticks[id] + 200, DEPTH_LOTS);
        to.depthEnd();
    }

    void publish(MarketData to, int id, long lots) {
        final long nowNs = time.nowNs();
        to.feedState(id, FeedState.SYNCED);
        to.bestQuote(nowNs, id, ++sequence, ticks[id], lots + sequence % 7, ticks[id] + 100, lots + sequence % 7);
        to.trade(nowNs, id, Side.SELL, sequence, ticks[id], 1);
        if (!isSpot()) {
            to.mark(nowNs, id, ticks[id], ticks[id], 100_000, (nowNs / FUNDING_NS + 1) * FUNDING_NS);
        }
    }

    void event(String query) {
        new ExchangeEvents(venue, handlers).apply(query);
    }

    void event(String query, int id) {
        event(query + "&symbol=" + (isSpot() ? "spot:" : "usdm:") + listing(id).symbol());
    }

    void transfer(String asset, BigDecimal amount, boolean isReported) {
        venue.accounts().transfers().transfer(KEY, wallet(), asset, amount, isReported);
    }

    /** A market order of the holder; a negative quantity sells. */
    void trade(int id, BigDecimal quantity) {
        final Parameters order = new Parameters();
        try {
            order.put("symbol", listing(id).symbol());
            order.put("side", quantity.signum() > 0 ? "BUY" : "SELL");
            order.put("type", "MARKET");
            order.put("quantity", quantity.abs().toPlainString());
            order.put("timestamp", Long.toString(venue.time().epochMs()));
        } catch (Refusal refusal) {
            throw new IllegalStateException("invalid parameters of the holder's order", refusal);
        }
        venue.orderRequests().place(new Caller(new Lane(), wallet(), KEY), order, _ -> () -> {});
        poll();
    }

    void setLeverage(int id, int leverage) {
        try {
            venue.margins().setLeverage(account(), listing(id), leverage);
        } catch (Refusal refusal) {
            throw new IllegalStateException("the venue rejected the holder's leverage", refusal);
        }
    }
}
