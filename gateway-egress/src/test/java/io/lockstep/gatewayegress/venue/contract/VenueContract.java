package io.lockstep.gatewayegress.venue.contract;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.gatewayegress.conformance.Conformance;
import io.lockstep.gatewayegress.conformance.Findings;
import io.lockstep.gatewayegress.conformance.SocketEnvironment;
import io.lockstep.gatewayegress.conformance.TestPlan;
import io.lockstep.gatewayegress.conformance.Verdict;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.net.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * The behaviour that feed and gateway rely on in every {@link VenueAdapter}. Subclass it once for each market. The tests of a
 * subclass share one venue and one feed, and each has its own session.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
public abstract class VenueContract {
    /** The paper venue's minimum, which not every protocol can publish. */
    private static final BigDecimal PAPER_ORDER_VALUE = BigDecimal.valueOf(100);

    private static final Duration WINDOW = Duration.ofSeconds(20);

    /** The approximate value of an order in the quote asset. */
    private static final BigDecimal ORDER_VALUE = BigDecimal.valueOf(300);

    private final Exchange exchange;
    private final VenueAdapter adapter;
    private final InstrumentKey key;
    private final InstrumentKey unlisted;
    private final TestLoop loop = new TestLoop();
    private TestVenue venue;
    private Relay feedRelay;
    private FeedRig feed;
    private FeedInstrument rules;
    private VenueShard shard;
    private Relay relay;
    private SessionRig rig;

    /** @param symbol an instrument that the venue lists; its name must contain the base asset BTC */
    protected VenueContract(Exchange exchange, Venue market, String symbol) {
        this.exchange = exchange;
        adapter = exchange.load(VenueAdapter.class);
        key = new InstrumentKey(7, market, symbol);
        unlisted = new InstrumentKey(8, market, symbol.replace("BTC", "NONE"));
    }

    /** Starts a server with the exchange's protocol. */
    protected TestVenue start(Path directory) throws IOException {
        return TestVenue.paper(directory);
    }

    @BeforeAll
    final void startVenue(@TempDir Path directory) throws IOException {
        venue = start(directory);
        loop.add(venue::poll);
        feedRelay = new Relay(venue.port());
        feed = new FeedRig(loop, adapter.feed(), exchange.name() + ":" + feedRelay.url(), List.of(key, unlisted));
        rules = feed.opened.instruments().getFirst();
        shard = new VenueShard(
                3,
                key.instrumentId(),
                io.lockstep.codecs.outbox.Venue.valueOf(key.venue().name()),
                key.symbol(),
                rules.priceExponent(),
                rules.quantityExponent(),
                PositionSide.NET,
                rules.baseAsset(),
                rules.quoteAsset(),
                rules.terms().settleAsset(),
                0);
        feed.awaitSynced();
    }

    @BeforeEach
    final void createRig() throws IOException {
        relay = new Relay(venue.port());
        rig = new SessionRig(loop, adapter, relay.url(), shard, WINDOW);
    }

    @AfterEach
    final void closeRig() {
        CloseHelper.closeAll(rig, relay);
    }

    @AfterAll
    final void stopVenue() {
        CloseHelper.closeAll(feed, feedRelay, loop, venue);
    }

    // Market data

    @Test
    final void shouldLoadTheRulesOfListedInstrumentsOnly() {
        assertThat(feed.opened.instruments()).containsExactly(rules);
        assertThat(new InstrumentKey(rules.instrumentId(), rules.venue(), rules.symbol()))
                .isEqualTo(key);
        assertThat(rules.baseAsset()).isEqualTo("BTC");
        assertThat(rules.kind() == InstrumentKind.SPOT).isEqualTo(shard.isSpot());
        assertThat(List.of(rules.priceStepTicks(), rules.quantityStepLots(), rules.minQuantityLots()))
                .allMatch(value -> value > 0);
    }

    @Test
    final void shouldReportQuotesOnThePriceGrid() {
        final FeedRig.Quote quote = feed.quote();

        assertThat(quote.bidTicks()).isPositive().isLessThan(quote.askTicks());
        assertThat(quote.bidTicks() % rules.priceStepTicks()).isZero();
        assertThat(Math.min(quote.bidLots(), quote.askLots())).isPositive();
    }

    @Test
    final void shouldMarkTheBookStaleAndRebuildItFromASnapshotAfterADisconnect() {
        feed.awaitSynced();
        feed.events.clear();
        feedRelay.cut();
        loop.await("a stale book", () -> feed.events.contains("STALE"));
        feed.awaitSynced();

        final List<String> since = feed.events.subList(feed.events.indexOf("STALE"), feed.events.size());
        assertThat(since).containsSubsequence("STALE", "snapshot", "SYNCED");
        assertThat(since.subList(0, since.indexOf("snapshot"))).doesNotContain("update", "SYNCED");
    }

    @Test
    final void shouldLogTheFeedsRecovery() {
        final Logger logger = (Logger) LoggerFactory.getLogger(LiveStream.class);
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            final String address = feedRelay.url().toString().replace("http", "ws");
            feedRelay.cut();
            loop.await(
                    "the recovery's log line",
                    () -> log.list.stream()
                            .map(ILoggingEvent::getFormattedMessage)
                            .anyMatch(line -> line.startsWith(address) && line.contains("reconnected after")));
        } finally {
            logger.detachAppender(log);
        }
    }

    @Test
    final void shouldDropMalformedFrames() {
        final FeedProtocol<?> protocol = adapter.feed().protocol(List.of(rules), FeedSettings.STANDARD, feed);
        protocol.onConnected(key.venue(), 1);
        feed.events.clear();

        for (final String frame : List.of("", "{", "[]", "{}", "<html>", "{\"data\":1}", "[".repeat(10_000))) {
            final byte[] bytes = frame.getBytes(StandardCharsets.UTF_8);
            assertThat(protocol.onFrame(FrameKind.STREAM, key.venue(), "", bytes, bytes.length, 2))
                    .isNotEqualTo(DropReason.NONE);
        }
        assertThat(feed.events).isEmpty();
    }

    /** Only classifies host names; it connects to none of them. */
    @Test
    final void shouldTreatOnlyItsOwnHostsAsTheExchange() {
        final Config live = ConfigFiles.load("feed", null, List.of()).getConfig("live");
        final String host = adapter.feed().hosts(key.venue(), live).streams().getHost();

        assertThat(adapter.feed().origin(host)).isEqualTo(MarketOrigin.EXCHANGE);
        assertThat(adapter.feed().origin(host + ".invalid")).isEqualTo(MarketOrigin.UNKNOWN);
        assertThat(adapter.feed().origin("127.0.0.1")).isEqualTo(MarketOrigin.UNKNOWN);
    }

    // Orders

    @Test
    final void shouldPlaceFindAndCancelARestingOrder() {
        final VenueSession session = rig.open();
        final VenueOrder placed = SessionRig.value(rig.place(Side.BUY, TimeInForce.GTC, true, price(-2), lots()));
        final VenueOrder open = new VenueOrder(rig.name(), placed.venueOrderId(), VenueOrder.Status.OPEN);
        rig.await(() -> rig.events.contains("order " + rig.name() + " OPEN"));

        assertThat(placed).isEqualTo(open);
        assertThat(rig.status()).isEqualTo(new VenueAnswer.Ok<>(open));

        assertThat(openOrders()).contains(open);

        assertThat(rig.cancel()).isInstanceOf(VenueAnswer.Ok.class);
        rig.await(() -> rig.events.contains("order " + rig.name() + " CANCELLED"));

        final VenueOrder cancelled = new VenueOrder(rig.name(), open.venueOrderId(), VenueOrder.Status.CANCELLED);
        assertThat(rig.status()).isEqualTo(new VenueAnswer.Ok<>(cancelled));
        assertThat(openOrders()).doesNotContain(open);
        if (!shard.hasTextIds()) { // fills with text ids always name their order
            assertThat(rig.<VenueOrder>get(then -> session.query(now(), open.venueOrderId(), shard, then)))
                    .isEqualTo(cancelled);
            assertThat(rig.<List<VenueOrder>>get(then -> session.orders(now(), shard, open.venueOrderId(), then)))
                    .contains(cancelled);
        }
        assertRejectedByTheVenue(rig.cancel());
        assertThat(rig.anomalies).isEmpty();
    }

    @Test
    final void shouldReportAFillAsAnEventInTheHistoryAndInTheHoldings() {
        rig.open();
        final long lots = lots();
        final long limit = price(1);
        final long heldBefore = heldUnits();

        final VenueOrder placed = SessionRig.value(rig.place(Side.BUY, TimeInForce.IOC, false, limit, lots));
        rig.await(() -> rig.events.contains("order " + rig.name() + " FILLED"));

        assertThat(rig.trades).as("trades precede the order's end").isNotEmpty().allSatisfy(trade -> {
            assertThat(trade.clientOrderId()).isEqualTo(rig.name());
            assertThat(trade.venueOrderId()).isEqualTo(placed.venueOrderId());
            assertThat(trade.side()).hasToString("BUY");
            assertThat(trade.priceTicks()).isBetween(price(-2), limit);
            assertThat(trade.isMaker()).isFalse();
        });
        assertThat(rig.trades.stream().mapToLong(VenueTrade::quantityLots).sum())
                .isEqualTo(lots);
        assertThat(trades(rig.trades.getFirst().cursor()))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clientOrderId")
                .containsExactlyElementsOf(rig.trades);
        assertThat(trades(rig.trades.getLast().cursor() + 1)).isEmpty();
        assertThat(heldUnits() - heldBefore)
                .isEqualTo(
                        BigDecimal.valueOf(lots, -rules.quantityExponent() - 8).longValueExact());
        assertThat(rig.anomalies).isEmpty();
    }

    /** The suite of {@code account certify}, over sockets and on a venue without the other tests' position. */
    @Test
    @Tag("long")
    @Timeout(300)
    final void shouldPassTheConformanceSuite(@TempDir Path directory) throws IOException {
        try (TestVenue fresh = start(directory);
                TestLoop own = new TestLoop(Duration.ofMinutes(4));
                SocketEnvironment sockets = new SocketEnvironment(VenueHosts.at(fresh.url()), Route.direct())) {
            own.add(fresh::poll);
            final TestPlan plan =
                    TestPlan.of(shard, 1, rules, price(0), false, now()).worthAtLeast(PAPER_ORDER_VALUE, rules);
            final Findings findings = own.call(
                    () -> Conformance.run(plan, adapter, SessionRig.key(TestVenue.SECRET), sockets, WireJournal.NONE));
            assertThat(findings.with(Verdict.VIOLATED)).as("%s", findings).isEmpty();
            assertThat(findings.isComplete()).as("%s", findings).isTrue();
            assertThat(findings.leftovers()).isEmpty();
        }
    }

    @Test
    final void shouldReportARejectionAsDefinite() {
        rig.open();

        assertRejectedByTheVenue(
                rig.place(Side.BUY, TimeInForce.GTC, false, price(-2), 1_000_000_000 * rules.quantityStepLots()));
        assertUnknownOrder(rig.status());
    }

    @Test
    final void shouldReportAnOrderThatWasNeverSentAsUnknown() {
        rig.open();
        rig.order(Side.BUY, TimeInForce.GTC, false, price(-2), lots());

        assertUnknownOrder(rig.status());
        assertRejectedByTheVenue(rig.cancel());
    }

    /** Proof of absence depends on it: an order that is unknown after its deadline will never appear. */
    @Test
    final void shouldNotLetTheVenueAcceptAnOrderAfterItsDeadline() {
        rig.open();
        final long committedNs = now() - 2 * WINDOW.toNanos();
        final long price = price(1);

        final List<VenueAnswer<VenueOrder>> answers =
                rig.send(() -> rig.order(committedNs, Side.BUY, TimeInForce.IOC, false, price, lots()));
        rig.await(() -> !answers.isEmpty());

        assertThat(answers).singleElement().isNotInstanceOf(VenueAnswer.Ok.class);
        assertUnknownOrder(rig.status());
    }

    @Test
    final void shouldSendNothingBeforeItIsReady() {
        final VenueSession session = rig.connect(TestVenue.SECRET);
        final PlaceRequest order = rig.order(Side.BUY, TimeInForce.GTC, false, rules.priceStepTicks(), 1);

        assertThat(rig.<VenueOrder>ask(then -> session.place(now(), order, shard, then)))
                .isInstanceOfSatisfying(
                        VenueAnswer.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(VenueSession.NOT_CONNECTED));
        rig.await(session::isReady);
        assertUnknownOrder(rig.status());
    }

    @Test
    final void shouldLeaveALostResponseInDoubtAndRecoverTheFillAfterReconnecting() {
        final VenueSession session = rig.open();
        // One complete order first, so that the session needs no further response before it can send.
        rig.place(Side.BUY, TimeInForce.IOC, false, price(-2), lots());
        final long lots = lots();
        final long price = price(1);
        final List<VenueAnswer<VenueOrder>> answers;
        final long fromCursor;
        try (SessionRig witness = new SessionRig(loop, adapter, venue.url(), shard, WINDOW)) {
            witness.open();
            relay.dropResponses();
            answers = rig.send(() -> rig.order(Side.BUY, TimeInForce.IOC, false, price, lots));
            witness.await(() -> witness.events.contains("order " + rig.name() + " FILLED"));
            fromCursor = witness.trades.getFirst().cursor();
        }

        relay.cut();
        rig.await(() -> rig.events.contains("down") && session.isReady());

        assertThat(rig.events).containsSubsequence("ready", "down", "ready");
        assertThat(answers).singleElement().isInstanceOf(VenueAnswer.Unknown.class);
        assertThat(SessionRig.value(rig.status()).status()).isEqualTo(VenueOrder.Status.FILLED);
        assertThat(trades(fromCursor).stream()
                        .mapToLong(VenueTrade::quantityLots)
                        .sum())
                .as("the order was not resent")
                .isEqualTo(lots);

        rig.place(Side.BUY, TimeInForce.IOC, false, price(1), lots);
        rig.await(() -> rig.events.contains("order " + rig.name() + " FILLED"));
    }

    // Credentials and account check

    /** A venue checks the signature either at the login or, like Binance USD-M with an HMAC secret, on each order. */
    @Test
    final void shouldNotTradeWithAWrongSecret() {
        final VenueSession session = rig.connect("wrong secret");

        rig.await(() -> session.isReady() || session.figures(now()).condition().contains("refused"));

        if (session.isReady()) {
            assertRejectedByTheVenue(rig.place(Side.BUY, TimeInForce.IOC, false, price(1), lots()));
        } else {
            assertThat(rig.events).doesNotContain("ready");
        }
    }

    @Test
    final void shouldJournalOrdersWithoutSecrets() {
        rig.open();
        final VenueOrder placed = SessionRig.value(rig.place(Side.BUY, TimeInForce.IOC, false, price(-2), lots()));
        openOrders();

        assertThat(String.join("\n", rig.journal))
                .contains(shard.hasTextIds() ? rig.name() : Long.toString(placed.venueOrderId()))
                .doesNotContainPattern("[0-9a-f]{64}")
                .doesNotContain(TestVenue.API_KEY, TestVenue.SECRET, TestVenue.PASSPHRASE);
    }

    @Test
    final void shouldSupportTheAccountCheck() throws IOException {
        final AccountReview review = rig.open().review();
        final AccountInspector inspector = adapter.inspector(new RestClient(loop, venue.url(), shard.venue()));

        final AccountReview.Rights reported = rig.get(then -> review.rights(now(), then));
        final AccountReview.Rights rights = reported.isOfKey() ? reported : inspector.keyRights();
        assertThat(rights.isOfKey() && rights.mayTrade() && !rights.mayWithdraw())
                .as("%s", rights)
                .isTrue();
        assertThat(rig.<String>get(then -> review.modeProblem(now(), then))).isEmpty();
        final AccountReview.Terms terms = rig.get(then -> review.terms(now(), shard, then));
        assertThat(new BigDecimal(terms.takerFee())).isBetween(BigDecimal.ZERO, new BigDecimal("0.01"));
        assertThat(inspector.rules(List.of(key, unlisted)))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("terms.fundingIntervalNs")
                .containsExactly(rules);
        loop.await("the market's first trade", () -> lastPriceTicks(inspector) > 0);
        assertThat(lastPriceTicks(inspector)).isBetween(price(-2), price(2));
    }

    private long lastPriceTicks(AccountInspector inspector) {
        try {
            return new BigDecimal(inspector.lastPrice(key.symbol()))
                    .movePointLeft(rules.priceExponent())
                    .longValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long now() {
        return ProcessClock.epochNs();
    }

    /** A valid price this many percent from the best ask. */
    private long price(int percent) {
        final long ticks = feed.quote().askTicks() * (100 + percent) / 100;
        return ticks - ticks % rules.priceStepTicks();
    }

    private long lots() {
        final BigDecimal lotValue = BigDecimal.valueOf(price(0), -rules.priceExponent())
                .scaleByPowerOfTen(rules.quantityExponent())
                .multiply(BigDecimal.valueOf(rules.terms().contractUnits(), 8));
        final long lots = ORDER_VALUE.divide(lotValue, 0, RoundingMode.CEILING).longValueExact();
        return Math.ceilDiv(lots, rules.quantityStepLots()) * rules.quantityStepLots();
    }

    private List<VenueOrder> openOrders() {
        return rig.get(then -> rig.session().openOrders(now(), shard, then));
    }

    private List<VenueTrade> trades(long fromCursor) {
        return rig.get(then -> rig.session().trades(now(), shard, fromCursor, then));
    }

    /** The balance of the base asset on spot, otherwise the position. */
    private long heldUnits() {
        if (shard.isSpot()) {
            return rig.<List<VenueBalance>>get(then -> rig.session().balances(now(), then)).stream()
                    .filter(balance -> balance.asset().equals(rules.baseAsset()))
                    .mapToLong(VenueBalance::walletUnits)
                    .sum();
        }
        return rig.<List<VenuePosition>>get(then -> rig.session().positions(now(), then)).stream()
                .filter(position -> position.symbol().equals(key.symbol()))
                .mapToLong(VenuePosition::quantityUnits)
                .sum();
    }

    private static void assertRejectedByTheVenue(VenueAnswer<VenueOrder> answer) {
        assertThat(answer).isInstanceOfSatisfying(VenueAnswer.Refused.class, refused -> {
            assertThat(VenueSession.isNotSent(refused.code())).as("%s", refused).isFalse();
            assertThat(refused.message()).isNotEmpty();
        });
    }

    private void assertUnknownOrder(VenueAnswer<VenueOrder> answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        VenueAnswer.Refused.class,
                        refused -> assertThat(refused.code())
                                .isEqualTo(rig.session().unknownOrderCode()));
    }
}
