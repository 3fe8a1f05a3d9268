package io.lockstep.simulation.world;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.net.Mailbox;
import io.lockstep.venue.FrontEnd;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.RateLimit;
import io.lockstep.venue.server.ServerSettings;
import io.lockstep.venue.server.VenueHandlers;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paper venue without its sockets, in virtual time. */
public final class ModelledVenue implements AutoCloseable {
    /** What every account has at first, of each asset, in 10^-8: more than it can lose. */
    static final long START_UNITS = 100_000_000_000_000_000L;

    public static final long SMALL_WALLET_UNITS = 1_000 * 100_000_000L;
    private static final long SPIKE_FACTOR = 100;
    private static final int MAILBOX = 64 * 1024;
    private static final Map<Fault.Chance, Integer> RATES_PPM = Map.of(
            Fault.Chance.ORDER_REQUEST, 3_000,
            Fault.Chance.ORDER, 20_000,
            Fault.Chance.EVENT, 3_000,
            Fault.Chance.CONNECTION_SECOND, 4_000,
            Fault.Chance.DEPTH_UPDATE, 1_000,
            Fault.Chance.SNAPSHOT, 1_000,
            Fault.Chance.SECOND, 5_000);

    private final VirtualTime time;
    private final Mailbox mailbox = new Mailbox(MAILBOX);
    private final FaultPlan faults;
    private final PaperVenue venue;
    private final ServerSettings settings;
    private final VenueHandlers handlers;
    private Exchange served = VenueRegistry.DEFAULT;

    ModelledVenue(VirtualTime time, long seed, PaperVenue venue, int weightPerMinute, int ordersPerTenSeconds) {
        this.time = time;
        this.venue = venue;
        faults = new FaultPlan(seed, Map.of());
        final List<RateLimit> limits = List.of(
                new RateLimit(RateLimit.Kind.REQUEST_WEIGHT, RateLimit.Interval.MINUTE, 1, weightPerMinute),
                new RateLimit(RateLimit.Kind.ORDERS, RateLimit.Interval.SECOND, 10, ordersPerTenSeconds));
        settings = new ServerSettings(
                Map.of(Market.SPOT, limits, Market.USDM, limits),
                TimeUnit.HOURS.toNanos(24),
                TimeUnit.HOURS.toMillis(1),
                faults);
        handlers = new VenueHandlers(venue, settings, mailbox);
    }

    /** Adds an exchange's protocol, unless it is the built-in one. */
    void serve(Exchange exchange, Harness harness) {
        served = exchange;
        exchange.find(FrontEnd.class)
                .ifPresent(frontEnd ->
                        handlers.add(frontEnd.configure(ConfigFiles.load("venue", null, harness.settings("venue")))
                                .open(venue, settings, () -> {})));
    }

    /** One of a world's exchanges. The ledgers lie where the paper venue's process puts them. */
    static ModelledVenue open(VirtualTime time, long seed, Path directory, WorldSettings world, int exchangeIndex)
            throws IOException {
        final VenueRules rules = world.rules();
        final Markets markets = world.markets();
        final Exchange exchange = markets.exchanges().get(exchangeIndex);
        final long coinUnits = rules.walletLots() * TradedWorld.UNITS_PER_LOT;
        final List<FeedInstrument> listed = new ArrayList<>(markets.ofExchange(exchangeIndex).stream()
                .map(TradedMarket::listed)
                .toList());
        final Map<String, Long> wallet = new TreeMap<>(
                world.hasPositions()
                        ? Map.of("USDT", SMALL_WALLET_UNITS, "BTC", coinUnits, "ETH", coinUnits)
                        : Map.of("USDT", START_UNITS, "BTC", START_UNITS, "ETH", START_UNITS));
        if (rules.hasFeeCoin() && exchangeIndex == 0) {
            listed.add(FeeCoin.listed(markets));
            wallet.put(FeeCoin.ASSET, FeeCoin.WALLET_UNITS);
        }
        final Path home = exchangeIndex == 0 ? directory : Files.createDirectories(directory.resolve(exchange.name()));
        final PaperVenue paper = PaperVenue.open(
                time.nowNs(),
                time.nowNs(),
                new Listings(listed),
                new Fees(1_000, 1_000, 200, 500, rules.isBuyFeeInBase()),
                new Latency(
                        new Latency.Bounds(VirtualTime.MS, 2 * VirtualTime.MS, VirtualTime.MS, 2 * VirtualTime.MS),
                        seed + exchangeIndex),
                wallet,
                home.resolve(VenueLedger.FILE_NAME));
        final ModelledVenue venue = new ModelledVenue(
                time, seed + exchangeIndex, paper, world.weightPerMinute(), world.ordersPerTenSeconds());
        venue.serve(exchange, rules.harness());
        if (world.hasPositions()) {
            paper.checkFunds();
        }
        if (world.isUpgradable()) {
            paper.orders().keepPnlExact();
        }
        return venue;
    }

    public Listing listing(TradedMarket market) {
        return Objects.requireNonNull(
                venue.listings().find(market.isSpot() ? Market.SPOT : Market.USDM, market.baseAsset() + "USDT"));
    }

    public PaperAccount account(TradedMarket market) {
        return venue.account(TradedWorld.apiKey(market.venue()));
    }

    public void setMaintenance(boolean isOn) {
        handlers.setMaintenance(isOn);
    }

    /** From here on it misbehaves in every way, or in none. */
    public void setFaults(boolean areOn) {
        for (final Fault fault : Fault.values()) {
            setFault(fault, areOn);
        }
    }

    public void setFault(Fault fault, boolean isOn) {
        faults.rate(fault, isOn ? RATES_PPM.getOrDefault(fault.chance(), 0) : 0);
    }

    /** A spike of one mark price liquidates the account if it is short there. Its owner then pays in new margin. */
    public void squeeze(TradedMarket market, long priceTicks) {
        final Listing listing = listing(market);
        venue.backtestControls().revalue(listing, SPIKE_FACTOR * priceTicks);
        venue.backtestControls().checkMargins(listing);
        venue.backtestControls().revalue(listing, priceTicks);

        venue.accounts()
                .transfers()
                .transfer(account(market).name(), Market.USDM, "USDT", BigDecimal.valueOf(SMALL_WALLET_UNITS, 8), true);
    }

    /** The client order ids of the stops that wait at the venue, in Lockstep's spelling. */
    public Set<String> openStops() {
        return Stream.concat(
                        venue.orders().algos().waiting().stream().map(Fact.Waiting::clientAlgoId),
                        venue.orders().open().stream()
                                .filter(order -> !order.isWorking())
                                .map(PaperOrder::clientOrderId))
                .map(name -> name.replace('X', '-'))
                .collect(Collectors.toSet());
    }

    void hedge() {
        try {
            venue.account(TradedWorld.apiKey(served.perpetual())).settings().setHedged(true, List.of());
        } catch (Refusal refusal) {
            throw new IllegalStateException("the account is already in hedge mode", refusal);
        }
    }

    public FaultPlan faults() {
        return faults;
    }

    public PaperVenue exchange() {
        return venue;
    }

    VenueHandlers handlers() {
        return handlers;
    }

    void poll() {
        venue.advance(time.nowNs(), time.nowNs());
        mailbox.drain(MAILBOX);
    }

    @Override
    public void close() throws IOException {
        venue.close();
    }

    /** The USDT that the account of a market could withdraw. */
    public long freeUnits(TradedMarket market) {
        final PaperAccount account = account(market);
        return market.isSpot()
                ? account.balance(Market.SPOT, "USDT") - account.lockedUnits("USDT")
                : Math.clamp(
                        account.balance(Market.USDM, "USDT"),
                        0,
                        venue.margins().margin(account, "USDT").availableUnits());
    }
}
