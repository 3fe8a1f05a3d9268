package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.BalanceReportDecoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.log.GateClosedDecoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRenewDecoder;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LedgerQueryDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.codecs.outbox.BalanceInfoEncoder;
import io.lockstep.codecs.outbox.LeaseBookmarkEncoder;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.gatewayegress.discovery.WhileConnected;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.SendJournal;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.GateLimits;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.net.Mailbox;
import io.lockstep.venue.ExchangeEvents;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.VenueHandlers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An account's gateway at a strict paper venue with the documented rate limits, in virtual time. Every price is 1,000. */
final class PaperRig implements AutoCloseable {
    static final long SECOND_NS = 1_000_000_000;
    static final long PRICE_TICKS = 1_000_00;
    static final long COIN_LOTS = 100_000_000;
    static final String KEY = "paper";
    private static final String COIN = "XAA";
    private static final long STEP_NS = SECOND_NS / 100;

    final PaperVenue venue;
    final VenueHandlers handlers;
    final FaultPlan faults;
    final List<VenueShard> shards = new ArrayList<>();

    /** Execution reports as "KIND ORDER", and wallets as "ASSET UNITS". */
    final List<String> reports = new ArrayList<>();

    /** As "ORDER: LOTS at TICKS". */
    final List<String> fills = new ArrayList<>();

    /** By trade id, deduplicated as in the engine. */
    final Map<Long, Fill> bookedFills = new LinkedHashMap<>();

    record Fill(long orderId, io.lockstep.codecs.log.Side side, long lots, long ticks, long feeUnits) {}

    /** "ASSET UNITS" by id, deduplicated as in the engine. */
    final Map<Long, String> transfers = new LinkedHashMap<>();

    /** As "COINS at TICKS". */
    final List<String> endedBackstops = new ArrayList<>();

    /** The shard of each funding report, with repetitions. */
    final List<Integer> funding = new ArrayList<>();

    /** Of the latest renewal. */
    final List<Integer> obstructedShards = new ArrayList<>();

    long nowNs = 1_800_000_000 * SECOND_NS;
    long roundTripNs;
    long feeUnits;
    long epoch;
    boolean keepsBookmark;
    boolean isTestnet;

    /** False below behaviour level 11. */
    boolean answersLedgerQuery = true;

    long toleranceUnits;

    /** The ledger's wallet of the first shard's coin. */
    private long coinUnits;

    private long differenceUnits;
    private boolean isCoinOpened;

    @SuppressWarnings("NullAway.Init")
    AccountGateway gateway;

    @SuppressWarnings("NullAway.Init")
    ProtocolSession session;

    @SuppressWarnings("NullAway.Init")
    VirtualWire wire;

    @SuppressWarnings("NullAway.Init")
    AccountWatch watch;

    @SuppressWarnings("NullAway.Init")
    Election election;

    @SuppressWarnings("NullAway.Init")
    AssetRiskGate gate;

    @SuppressWarnings("NullAway.Init")
    private AccountRestart stored;

    private final Venue market;
    private final Path directory;
    private final Mailbox mailbox = new Mailbox(4_096);
    final LogWriter writer = new LogWriter(1, 1, 1 << 20);
    private final SendJournal journal;
    private long orderId;
    private final Set<VenueTransfer> booked = new LinkedHashSet<>();
    private long sinceNs;
    private long comparedNs;
    private boolean isRecovering;

    PaperRig(Path directory, Venue market, int symbols, String... settings) throws IOException {
        this.market = market;
        this.directory = directory;
        final List<FeedInstrument> listed =
                IntStream.range(0, symbols).mapToObj(this::list).toList();
        final List<String> all = new ArrayList<>(List.of(
                "limits.usdm-weight-1m=2400",
                "limits.usdm-orders-10s=300",
                "restrictions.bybit-rate-limits=true",
                "restrictions.bybit-last-page-cursor=true"));
        all.addAll(List.of(settings));
        final VenueConfig config = VenueConfig.load(null, all);
        venue = PaperVenue.unwritten(
                nowNs,
                new Listings(listed),
                new Fees(1_000, 1_000, 200, 500, true),
                new Latency(new Latency.Bounds(0, 0, 0, 0), 1),
                Map.of("USDT", 1_000_000 * COIN_LOTS));
        venue.checkFunds();
        faults = config.server().faults();
        handlers = new VenueHandlers(venue, config.server(), mailbox);
        config.frontEnds().forEach(each -> handlers.add(each.open(venue, config.server(), () -> {})));
        for (int id = 0; id < symbols; id++) {
            venue.marketData().feedState(id, FeedState.SYNCED);
            price(id, PRICE_TICKS, 1_000 * COIN_LOTS);
        }
        journal = new SendJournal(directory, 1, () -> nowNs);
        writer.onSessionOpened(nowNs);
        writer.poll(nowNs, this::offer);
        writer.onWelcome(nowNs, 0);
        start();
    }

    private FeedInstrument list(int id) {
        final boolean isSpot = VenueRegistry.isSpot(market);
        final String base = "X" + (char) ('A' + id / 26) + (char) ('A' + id % 26);
        final String symbol =
                base + (market == Venue.OKX_SWAP ? "-USDT-SWAP" : market == Venue.OKX_SPOT ? "-USDT" : "USDT");
        shards.add(new VenueShard(id, id, market, symbol, -2, -8, PositionSide.NET, base, "USDT", "USDT", 0));
        return new FeedInstrument(
                id,
                io.lockstep.codecs.log.Venue.valueOf(market.name()),
                isSpot ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                base + "USDT",
                base,
                "USDT",
                -2,
                -8,
                1,
                1,
                1,
                1_000 * COIN_LOTS,
                0,
                isSpot ? FeedTerms.spot("USDT") : FeedTerms.perpetual("USDT"));
    }

    void price(int id, long ticks, long lots) {
        venue.marketData().bestQuote(nowNs, id, nowNs, ticks, lots, ticks + 1, lots);
        venue.marketData().trade(nowNs, id, io.lockstep.codecs.log.Side.SELL, nowNs, ticks, 1);
    }

    /** Starts a gateway process, which has no lease yet. */
    void start() {
        gate = new AssetRiskGate(
                new KillFiles(directory.resolve("kill"), 0), new GateLimits(5_000, 100_000, Long.MAX_VALUE, 20));
        gateway = new AccountGateway(
                0,
                1,
                new AccountSettings(1, 10 * SECOND_NS, 60 * SECOND_NS, 30 * SECOND_NS, false),
                journal,
                gate,
                writer,
                new GatewayStatistics(),
                this::open);
        gateway.reportFunds();
        watch = gateway.watch();
        try {
            stored = new AccountRestart(gateway, gate, writer, directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        election = new WhileConnected(Election.ALWAYS, gateway::isConnected);
        run(1);
    }

    private VenueSession open(VenueSession.Listener listener) {
        final VenueWire.Opener wires = owner -> {
            wire = new VirtualWire(this, owner);
            return wire;
        };
        session = VenueAdapter.of(market)
                .openSession(
                        new SessionSettings(market, 1, 2 * SECOND_NS, SECOND_NS / 2, true, isTestnet),
                        VenueKey.unsigned(KEY),
                        wires,
                        WireJournal.NONE,
                        listener);
        return session;
    }

    /** Grants a lease, and waits until the account trades. */
    void lease(List<VenueShard> leased, List<AttemptId> onBook) {
        sendBookmark();
        gateway.onGranted(nowNs);
        gateway.onLease(++epoch, leased, onBook);
        gateway.onOutboxComplete();
        await(120, gateway::isTrading);
    }

    void lease() {
        lease(shards, List.of());
        run(2);
    }

    /** A market order, or with a price a backstop. Negative lots sell. */
    AttemptId place(int shardId, long lots, long stopTicks) {
        final AttemptId id = new AttemptId(shardId, ++orderId, stopTicks == 0 ? 1 : ClientOrderId.STOP_ATTEMPT);
        gateway.onPlace(nowNs, request(id, lots, stopTicks));
        return id;
    }

    PlaceRequest request(AttemptId id, long lots, long stopTicks) {
        return new PlaceRequest(
                id,
                epoch,
                lots > 0 ? Side.BUY : Side.SELL,
                stopTicks == 0 ? OrderType.MARKET : OrderType.STOP_MARKET,
                TimeInForce.GTC,
                false,
                lots < 0,
                stopTicks,
                Math.abs(lots),
                nowNs,
                nowNs + 5 * SECOND_NS,
                0);
    }

    /** The account's holder buys one coin at market, in the exchange's app. */
    void buyOutside(int instrumentId) throws Refusal {
        tradeOutside(instrumentId, "BUY");
    }

    void tradeOutside(int instrumentId, String side) throws Refusal {
        final Parameters order = new Parameters();
        order.put("symbol", shards.get(instrumentId).baseAsset() + "USDT");
        order.put("side", side);
        order.put("type", "MARKET");
        order.put("quantity", "1");
        order.put("timestamp", Long.toString(venue.time().epochMs()));
        final Market wallet = VenueRegistry.isSpot(market) ? Market.SPOT : Market.USDM;
        venue.orderRequests().place(new Caller(new Lane(), wallet, KEY), order, _ -> () -> {});
    }

    void renew() {
        final LeaseRenewEncoder renewal = writer.begin(new LeaseRenewEncoder());
        renewal.killFilesCount(0);
        gateway.extras().describe(renewal);
        writer.commit(renewal);
    }

    void event(String query) {
        new ExchangeEvents(venue, handlers).apply(query);
    }

    /** Without a lease, the new process has no effect until it gets one. */
    void restart() {
        gateway.close();
        start();
    }

    void restore(long backupNs, List<VenueShard> leased) {
        restart();
        keepsBookmark = true;
        isRecovering = true;
        comparedNs = backupNs;
        lease(leased, List.of());
    }

    void disconnect() {
        session.onClosed(nowNs, VenueWire.Channel.ORDERS);
    }

    void run(int seconds) {
        final long untilNs = nowNs + seconds * SECOND_NS;
        await(seconds, () -> nowNs >= untilNs);
    }

    void await(int maxSeconds, BooleanSupplier condition) {
        final long untilNs = nowNs + maxSeconds * SECOND_NS;
        while (!condition.getAsBoolean() && nowNs < untilNs) {
            nowNs += STEP_NS;
            venue.advance(nowNs, nowNs);
            mailbox.drain(4_096);
            venue.advance(nowNs, nowNs);
            gateway.poll(nowNs);
            stored.poll(nowNs);
            watch.poll(nowNs);
            watch.standbyKey().poll(nowNs);
            election.poll(nowNs, true);
            wire.poll();
            while (writer.poll(nowNs, this::offer) > 0) {
                gateway.poll(nowNs);
            }
            writer.onAck(nowNs, writer.lastSequence());
        }
        assertThat(condition.getAsBoolean())
                .as("within %d s; %s", maxSeconds, session.figures(nowNs))
                .isTrue();
    }

    private boolean offer(DirectBuffer buffer, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == ExecutionReportDecoder.TEMPLATE_ID) {
            onExecution(new ExecutionReportDecoder().wrapAndApplyHeader(buffer, offset, header));
        } else if (header.templateId() == FundingReportDecoder.TEMPLATE_ID) {
            funding.add(new FundingReportDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .shardId());
        } else if (header.templateId() == LedgerQueryDecoder.TEMPLATE_ID && answersLedgerQuery) {
            sendLedger();
        } else if (header.templateId() == GateClosedDecoder.TEMPLATE_ID) {
            reports.add("GATE_CLOSED");
        } else if (header.templateId() == BalanceReportDecoder.TEMPLATE_ID) {
            final var report = new BalanceReportDecoder().wrapAndApplyHeader(buffer, offset, header);
            reports.add(report.asset() + " " + report.walletUnits());
            if (report.asset().equals(COIN)) {
                coinUnits = isCoinOpened ? coinUnits : report.walletUnits();
                differenceUnits = report.walletUnits() - coinUnits;
                isCoinOpened = true;
            }
            comparedNs = report.venueTimeNs();
            sinceNs = sinceNs == 0 ? comparedNs : sinceNs;
        } else if (header.templateId() == LeaseRenewDecoder.TEMPLATE_ID) {
            final var renewal = new LeaseRenewDecoder().wrapAndApplyHeader(buffer, offset, header);
            reports.add(renewal.comparedNs() > 0 ? "BOOKMARK" : "RENEWAL");
            renewal.killFiles();
            obstructedShards.clear();
            renewal.obstructedShards().forEach(each -> obstructedShards.add(each.shardId()));
        } else if (header.templateId() == TransferReportDecoder.TEMPLATE_ID) {
            final var report = new TransferReportDecoder().wrapAndApplyHeader(buffer, offset, header);
            if (report.asset().equals(COIN) && !transfers.containsKey(report.transactionId())) {
                coinUnits += report.amountUnits();
            }
            transfers.put(report.transactionId(), report.asset() + " " + report.amountUnits());
            reports.add("TRANSFER");
            booked.add(new VenueTransfer(
                    report.asset(), report.transactionId(), report.amountUnits(), report.venueTimeNs()));
        }
        return true;
    }

    private void onExecution(ExecutionReportDecoder report) {
        reports.add(report.kind() + " " + report.orderId());
        if (report.kind() == ExecutionKind.FILL) {
            fills.add(report.orderId() + ": " + report.quantityLots() + " at " + report.priceTicks());
            if (report.shardId() == 0 && !bookedFills.containsKey(report.tradeId())) {
                coinUnits += report.side() == io.lockstep.codecs.log.Side.BUY
                        ? report.quantityLots()
                        : -report.quantityLots();
                coinUnits -= report.feeAsset().equals(COIN) ? report.feeUnits() : 0;
            }
            bookedFills.putIfAbsent(
                    report.tradeId(),
                    new Fill(
                            report.orderId(),
                            report.side(),
                            report.quantityLots(),
                            report.priceTicks(),
                            report.feeUnits()));
        }
        feeUnits += report.feeUnits();
        if (report.kind() == ExecutionKind.EXPIRED && report.attempt() == 0) {
            endedBackstops.add(report.quantityLots() / COIN_LOTS + " at " + report.priceTicks());
        }
    }

    @Override
    public void close() throws IOException {
        gateway.close();
        journal.close();
    }

    private void sendLedger() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new BalanceInfoEncoder()
                .wrapAndApplyHeader(buffer, 0, new io.lockstep.codecs.outbox.MessageHeaderEncoder())
                .amount(coinUnits)
                .difference(differenceUnits)
                .toleranceUnits(toleranceUnits)
                .isCompared((short) (isCoinOpened ? 1 : 0))
                .asset(COIN);
        send(buffer);
    }

    private void sendBookmark() {
        if (!keepsBookmark || sinceNs == 0) {
            return;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4_096]);
        final var group = new LeaseBookmarkEncoder()
                .wrapAndApplyHeader(buffer, 0, new io.lockstep.codecs.outbox.MessageHeaderEncoder())
                .epoch(epoch + 1)
                .sinceNs(sinceNs)
                .comparedNs(comparedNs)
                .isRecovering((short) (isRecovering ? 1 : 0))
                .transfersCount(booked.size());
        booked.forEach(each -> group.next()
                .transactionId(each.transactionId())
                .amountUnits(each.amountUnits())
                .venueTimeNs(each.venueTimeNs())
                .asset(each.asset()));
        send(buffer);
    }

    private void send(UnsafeBuffer buffer) {
        gateway.extras()
                .onMessage(nowNs, new io.lockstep.codecs.outbox.MessageHeaderDecoder().wrap(buffer, 0), buffer, 0);
    }
}
