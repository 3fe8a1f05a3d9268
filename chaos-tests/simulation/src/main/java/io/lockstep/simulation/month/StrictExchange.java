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
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.ServerSettings;
import io.lockstep.venue.server.VenueHandlers;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One market of the paper venue with realistic accounting and documented rate limits, and its account holder's app. */
public final class StrictExchange {
    static final String KEY = "holder";
    static final long START_TICKS = 1_000_00;
    public static final long COIN = 100_000_000;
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

    static final Fees FEES = CONFIG.fees();

    final Venue market;
    public final PaperVenue venue;
    final VenueHandlers handlers;
    final long[] ticks;
    private final VirtualTime time;
    private final Mailbox mailbox = new Mailbox(MAILBOX);
    private long sequence;

    /** Applies to every response and event on the way to a gateway. */
    public UnaryOperator<String> damage = UnaryOperator.identity();

    private final Map<Integer, Long> bestLots = new HashMap<>();

    StrictExchange(VirtualTime time, Venue market, int symbols, long responseNs) {
        this(
                time,
                IntStream.range(0, symbols)
                        .mapToObj(id -> rules(market, id, coin(id)))
                        .toList(),
                FEES,
                responseNs,
                FaultPlan.none());
        publish(venue.marketData());
    }

    /** @param listed instruments of one market, which the methods select by their index */
    public StrictExchange(VirtualTime time, List<FeedInstrument> listed, Fees fees, long responseNs, FaultPlan faults) {
        this.time = time;
        market = listed.getFirst().venue();
        ticks = new long[listed.size()];
        Arrays.fill(ticks, START_TICKS);
        venue = PaperVenue.unwritten(
                time.nowNs(),
                new Listings(listed),
                fees,
                new Latency(new Latency.Bounds(0, 0, responseNs, 0), 1),
                Map.of("USDT", WALLET_USDT * COIN));
        if (CONFIG.checksFunds()) {
            venue.checkFunds();
        }
        final ServerSettings usual = CONFIG.server();
        final ServerSettings server = new ServerSettings(
                usual.limits(), usual.connectionLifeNs(), usual.listenKeyLifeMs(), faults, usual.restrictions());
        handlers = new VenueHandlers(venue, server, mailbox);
        CONFIG.frontEnds().forEach(each -> handlers.add(each.open(venue, server, () -> {})));
    }

    static String coin(int id) {
        return "X" + (char) ('A' + id / 26) + (char) ('A' + id % 26);
    }

    boolean isSpot() {
        return VenueRegistry.isSpot(market);
    }

    static FeedInstrument rules(Venue market, int id, String coin) {
        final boolean isSpot = VenueRegistry.isSpot(market);
        return new FeedInstrument(
                id,
                market,
                isSpot ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                coin + "USDT",
                coin,
                "USDT",
                -2,
                -8,
                1,
                1,
                1,
                DEPTH_LOTS,
                0,
                isSpot ? FeedTerms.spot("USDT") : FeedTerms.perpetual("USDT"));
    }

    /** The current rules, as a feed would define them. */
    public FeedInstrument definition(int id) {
        final FeedInstrument now = listing(id).rules();
        final String symbol = VenueRegistry.exchange(market)
                .find(FrontEnd.class)
                .map(frontEnd -> frontEnd.parseSymbols(List.of(now.symbol()))
                        .get(isSpot() ? 0 : 1)
                        .symbol())
                .orElse(now.symbol());
        final int contractDecimals = BigDecimal.valueOf(now.terms().contractUnits(), 8)
                .stripTrailingZeros()
                .scale();
        return new FeedInstrument(
                now.instrumentId(),
                market,
                now.kind(),
                symbol,
                now.baseAsset(),
                now.quoteAsset(),
                now.priceExponent(),
                now.quantityExponent() + contractDecimals,
                now.priceStepTicks(),
                now.quantityStepLots(),
                now.minQuantityLots(),
                now.maxQuantityLots(),
                now.minNotionalUnits(),
                now.terms());
    }

    /** The position, or on spot the balance, in 10^-8 of the base asset. */
    public long heldUnits(int id) {
        return isSpot()
                ? account().balance(Market.SPOT, listing(id).rules().baseAsset())
                : account().holding(listing(id)).positionLots();
    }

    public Listing listing(int id) {
        return venue.listings().all().get(id);
    }

    public PaperAccount account() {
        return venue.account(KEY);
    }

    Market wallet() {
        return isSpot() ? Market.SPOT : Market.USDM;
    }

    public void poll() {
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
        final int instrumentId = listing(id).instrumentId();
        to.feedState(instrumentId, FeedState.SYNCED);
        to.bestQuote(
                nowNs, instrumentId, ++sequence, ticks[id], lots + sequence % 7, ticks[id] + 100, lots + sequence % 7);
        to.trade(nowNs, instrumentId, Side.SELL, sequence, ticks[id], 1);
        if (!isSpot()) {
            to.mark(nowNs, instrumentId, ticks[id], ticks[id], 100_000, (nowNs / FUNDING_NS + 1) * FUNDING_NS);
        }
    }

    public void event(String query) {
        new ExchangeEvents(venue, handlers).apply(query);
    }

    public void event(String query, int id) {
        event(query + "&symbol=" + (isSpot() ? "spot:" : "usdm:") + listing(id).symbol());
    }

    public void transfer(String asset, BigDecimal amount, boolean isReported) {
        venue.accounts().transfers().transfer(KEY, wallet(), asset, amount, isReported);
    }

    /** A market order of the holder; a negative quantity sells. */
    public void trade(int id, BigDecimal quantity) {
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
