package io.lockstep.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.conformance.Assumption;
import io.lockstep.gatewayegress.conformance.Conformance;
import io.lockstep.gatewayegress.conformance.Environment;
import io.lockstep.gatewayegress.conformance.Findings;
import io.lockstep.gatewayegress.conformance.TestPlan;
import io.lockstep.gatewayegress.conformance.Traffic;
import io.lockstep.gatewayegress.conformance.Verdict;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.venue.ExchangeEvents;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.AlgoOrder;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.AccountKey;
import io.lockstep.venue.exchange.request.AccountKeys;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.RequestSignature;
import io.lockstep.venue.faults.Deviation;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The suite of {@code account certify} in virtual time, on the spot and perpetual market of every registered exchange. */
@Tag("slow")
final class ConformanceTest {
    private static final String API_KEY = "api-key-of-the-test-account";
    private static final String SECRET = "secret-of-the-test-account";
    private static final long PRICE_TICKS = 60_000_00;
    private static final long START_UNITS = 10_000 * 100_000_000L;

    /** An account with funds at a paper venue that checks signatures and balances, and charges spot fees in the coin bought. */
    private static final class Run implements Environment {
        final VirtualTime time = new VirtualTime();
        final PaperVenue exchange;
        final PaperAccount account;
        final Listing listing;
        long interruptNs = Long.MAX_VALUE;
        boolean isPriceMoving = true;

        private long tradeId = 1;
        private final ModelledVenue venue;
        private final List<ModelledWire> wires = new ArrayList<>();

        Run(Venue market) {
            this(market, VirtualTime.MS);
        }

        Run(Venue market, long responseNs) {
            final Listings listings =
                    new Listings(Markets.of(VenueRegistry.exchange(market), VenueRules.PLAIN, false).all().stream()
                            .map(TradedMarket::listed)
                            .toList());
            listing = listings.all().stream()
                    .filter(each -> each.rules().venue() == market)
                    .findFirst()
                    .orElseThrow();
            exchange = PaperVenue.unwritten(
                    time.nowNs(),
                    listings,
                    new Fees(1_000, 1_000, 200, 500, true),
                    new Latency(new Latency.Bounds(VirtualTime.MS, 0, responseNs, 0), 1),
                    Map.of("USDT", START_UNITS, "BTC", START_UNITS));
            exchange.keys(new AccountKeys(Map.of(API_KEY, AccountKey.ofSecret(SECRET)), false));
            exchange.checkFunds();
            account = exchange.account(API_KEY);
            venue = new ModelledVenue(time, 1, exchange, 6_000, 100);
            final VenueConfig strict = VenueConfig.load(
                    null,
                    List.of("restrictions.bybit-late-rejections=true", "restrictions.bybit-last-page-cursor=true"));
            strict.frontEnds().forEach(each -> venue.handlers().add(each.open(exchange, strict.server(), () -> {})));
            final int id = listing.instrumentId();
            exchange.marketData().feedState(id, FeedState.SYNCED);
            exchange.marketData().bestQuote(time.nowNs(), id, 1, PRICE_TICKS, 1_000_000, PRICE_TICKS + 1, 1_000_000);
            exchange.marketData().trade(time.nowNs(), id, Side.SELL, 1, PRICE_TICKS, 1);
        }

        TestPlan plan(PositionSide side) {
            final Venue market = listing.rules().venue();
            final VenueShard shard = new VenueShard(
                    0,
                    0,
                    io.lockstep.codecs.outbox.Venue.valueOf(market.name()),
                    Markets.of(VenueRegistry.exchange(market), VenueRules.PLAIN, false)
                            .get(listing.instrumentId())
                            .symbol(),
                    -2,
                    -5,
                    side,
                    "BTC",
                    "USDT",
                    "USDT",
                    0);
            return TestPlan.of(shard, 9, listing.rules(), PRICE_TICKS, false, time.nowNs());
        }

        Findings certify(TestPlan plan, WireJournal journal) throws GeneralSecurityException {
            return Conformance.run(plan, VenueAdapter.of(plan.shard().venue()), key(), this, journal);
        }

        Findings certify() throws GeneralSecurityException {
            return certify(plan(PositionSide.NET), WireJournal.NONE);
        }

        void fall() {
            final long ticks = PRICE_TICKS - 100 * ++tradeId;
            final int id = listing.instrumentId();
            exchange.marketData().bestQuote(time.nowNs(), id, tradeId, ticks, 1_000_000, ticks + 1, 1_000_000);
            exchange.marketData().trade(time.nowNs(), id, Side.SELL, tradeId, ticks, 1);
        }

        void buyByHand(String price) throws Refusal {
            final Parameters order = new Parameters();
            for (final Map.Entry<String, String> each : Map.of(
                            "symbol",
                            "BTCUSDT",
                            "side",
                            "BUY",
                            "type",
                            "LIMIT",
                            "timeInForce",
                            "GTC",
                            "quantity",
                            "0.001",
                            "price",
                            price,
                            "timestamp",
                            Long.toString(exchange.time().epochMs()))
                    .entrySet()) {
                order.put(each.getKey(), each.getValue());
            }
            exchange.orderRequests()
                    .place(
                            new Caller(new Lane(), listing.market(), API_KEY, RequestSignature.LOGGED_ON),
                            order,
                            _ -> () -> {});
        }

        /** Less than a lot of the coin may remain, because it cannot be sold. */
        void assertClean(Findings findings) {
            assertThat(findings.leftovers()).isEmpty();
            assertThat(account.settings().leverage(listing)).isEqualTo(20);
            assertThat(account.holding(listing).open()).isEmpty();
            assertThat(exchange.algos().find(API_KEY, algo -> algo.status() == AlgoOrder.Status.NEW))
                    .isEmpty();
            assertThat(account.holdings(Market.USDM)).allMatch(Holding::isFlat);
            assertThat(account.balance(Market.SPOT, "BTC") - START_UNITS).isBetween(0L, 999L);
        }

        @Override
        public VenueWire open(VenueWire.Listener session) {
            wires.add(ModelledWire.reliable(venue.handlers(), time, new SplittableRandom(1), session));
            return wires.getLast();
        }

        @Override
        public void advanceTo(long timeNs) {
            time.advance(timeNs - time.nowNs());
            if (isPriceMoving && timeNs % (3 * VirtualTime.SECOND) == 0) {
                for (final long ticks : List.of(-50L, 50L, 0L)) {
                    exchange.marketData()
                            .trade(timeNs, listing.instrumentId(), Side.SELL, ++tradeId, PRICE_TICKS + ticks, 1);
                }
            }
            wires.forEach(ModelledWire::carry);
            venue.poll();
            wires.forEach(ModelledWire::poll);
        }

        @Override
        public boolean isInterrupted() {
            return time.nowNs() >= interruptNs;
        }
    }

    private static VenueKey key() throws GeneralSecurityException {
        return new VenueKey(API_KEY, RequestSigner.hmac(SECRET.getBytes(StandardCharsets.US_ASCII)), "sesame");
    }

    static Stream<Venue> markets() {
        return VenueRegistry.EXCHANGES.stream().flatMap(exchange -> TradedWorld.markets(exchange).stream());
    }

    static Stream<Venue> perpetuals() {
        return markets().filter(market -> !VenueRegistry.isSpot(market));
    }

    static Stream<Arguments> deviations() {
        return Stream.concat(
                markets()
                        .flatMap(market -> Stream.of(
                                Arguments.of(market, Deviation.ACCEPTS_DUPLICATE_IDS, Assumption.DUPLICATE_ID),
                                Arguments.of(market, Deviation.IGNORES_DEADLINES, Assumption.EXPIRED_REQUEST),
                                Arguments.of(market, Deviation.FORGETS_CANCELLED_ORDERS, Assumption.PROOF_OF_ABSENCE),
                                Arguments.of(market, Deviation.OMITS_FILLS_FROM_HISTORY, Assumption.FILL),
                                Arguments.of(market, Deviation.DROPS_STOPS, Assumption.BACKSTOP))),
                Stream.of(Arguments.of(
                        Venue.BINANCE_USDM, Deviation.COUNTDOWN_CANCELS_STOPS, Assumption.DEAD_MAN_SPARES_BACKSTOP)));
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldHoldAndReplayFromTrafficWithoutSecrets(Venue market, @TempDir Path directory) throws Exception {
        final Run run = new Run(market);
        final Path file = directory.resolve("traffic.jsonl");
        final TestPlan plan = run.plan(PositionSide.NET);
        final Findings findings;
        try (Traffic traffic = new Traffic(file, plan, key())) {
            findings = run.certify(plan, traffic);
        }
        final boolean hasSwitch =
                Set.of(Venue.BINANCE_USDM, Venue.OKX_SPOT, Venue.OKX_SWAP).contains(market);
        assertThat(findings.with(Verdict.HELD))
                .as("%s", findings)
                .hasSize(Assumption.values().length
                        - (hasSwitch ? 0 : 2)
                        - (VenueRegistry.isSpot(market) ? 4 : 0)
                        - (market == Venue.BINANCE_SPOT ? 0 : 1)
                        - (Set.of(Venue.BINANCE_SPOT, Venue.BYBIT_LINEAR).contains(market) ? 1 : 0));
        assertThat(findings.isComplete()).isTrue();
        run.assertClean(findings);
        assertThat(Traffic.replay(file)).isEqualTo(findings);
        assertThat(file).content().doesNotContain(API_KEY, SECRET, "sesame").doesNotContainPattern("[0-9a-f]{64}");
    }

    @ParameterizedTest
    @MethodSource("perpetuals")
    void shouldHoldForAShortInHedgeMode(Venue market) throws Exception {
        final Run run = new Run(market);
        run.account.settings().setHedged(true, List.of());
        final Findings findings = run.certify(run.plan(PositionSide.SHORT), WireJournal.NONE);
        assertThat(findings.with(Verdict.VIOLATED)).isEmpty();
        assertThat(findings.with(Verdict.HELD)).contains(Assumption.BACKSTOP_FILL);
        assertThat(findings.isComplete()).as("%s", findings).isTrue();
        run.assertClean(findings);
    }

    @ParameterizedTest
    @MethodSource("deviations")
    void shouldNameTheAssumptionThatADeviationViolates(Venue market, Deviation deviation, Assumption violated)
            throws Exception {
        final Run run = new Run(market);
        deviation.plant(run.exchange);
        final Findings findings = run.certify();
        // A stop has a deadline too, and a statement lists fills.
        final Assumption related = switch (deviation) {
            case IGNORES_DEADLINES -> Assumption.BACKSTOP;
            case OMITS_FILLS_FROM_HISTORY -> Assumption.STATEMENT;
            default -> violated;
        };
        assertThat(findings.with(Verdict.VIOLATED))
                .as("%s", findings)
                .contains(violated)
                .isSubsetOf(violated, related);
        run.assertClean(findings);
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldReportAStopThatTheMarketDoesNotReachAsNotTested(Venue market) throws Exception {
        final Run run = new Run(market);
        run.isPriceMoving = false;
        final Findings findings = run.certify();
        assertThat(findings.with(Verdict.NOT_TESTED)).contains(Assumption.BACKSTOP_FILL);
        assertThat(findings.isComplete()).as("%s", findings).isTrue();
        run.assertClean(findings);
    }

    @ParameterizedTest
    @CsvSource({"OKX_SWAP, true", "OKX_SWAP, false", "BINANCE_USDM, true", "BYBIT_LINEAR, true"})
    void shouldFindThatAnOversizedStopFails(Venue market, boolean isPriceMoving) throws Exception {
        final Run run = new Run(market);
        run.isPriceMoving = isPriceMoving;
        Deviation.REJECTS_OVERSIZED_EXITS.plant(run.exchange);

        final Findings findings = run.certify();

        assertThat(findings.with(Verdict.VIOLATED)).as("%s", findings).containsExactly(Assumption.OVERSIZED_BACKSTOP);
        run.assertClean(findings);
    }

    /** Each stop trial places a target before its stop. The first trial succeeds, and the second has the oversized stop. */
    @ParameterizedTest
    @MethodSource("perpetuals")
    void shouldNotBlameTheVenueIfThePricePassesTheOversizedStopFirst(Venue market) throws Exception {
        final Run run = new Run(market);
        final Set<Long> targets = new HashSet<>();
        final Findings findings = run.certify(run.plan(PositionSide.NET), (_, _, _, _, _) -> {
            for (final PaperOrder order :
                    List.copyOf(run.account.holding(run.listing).open())) {
                if (order.terms().priceTicks() > PRICE_TICKS && targets.add(order.orderId()) && targets.size() == 2) {
                    run.isPriceMoving = false;
                    run.fall();
                }
            }
        });

        assertThat(targets).hasSize(2);
        assertThat(findings.with(Verdict.VIOLATED)).as("%s", findings).isEmpty();
        assertThat(findings.with(Verdict.HELD)).contains(Assumption.BACKSTOP_FILL, Assumption.OVERSIZED_BACKSTOP);
        run.assertClean(findings);
    }

    @Test
    void shouldReportAStopThatEndsWithoutAFill() throws Exception {
        final Run run = new Run(Venue.BINANCE_USDM);
        run.isPriceMoving = false;
        run.exchange.listenToAlgos(stop -> {
            if (stop.stop().ticks() > PRICE_TICKS - 50) {
                run.exchange.later(
                        VirtualTime.SECOND, () -> run.exchange.algos().cancelAll(API_KEY, run.listing));
            }
        });
        final Findings findings = run.certify();
        assertThat(findings.with(Verdict.VIOLATED)).containsExactly(Assumption.BACKSTOP_FILL);
        run.assertClean(findings);
    }

    /** The interrupt comes while the first limit order, the market order or the stop is on its way. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("markets")
    void shouldCleanUpAfterAnInterrupt(Venue market) throws Exception {
        for (final String request : List.of(
                "(?i).*\"buy\".*", "(?i).*\"market\".*", "(?i).*(stopPrice|triggerPrice|triggerPx)\":\"[1-9].*")) {
            final Run run = new Run(market);
            final Findings findings = run.certify(run.plan(PositionSide.NET), (timeNs, _, _, _, message) -> {
                if (message.body().matches(request)) {
                    run.interruptNs = Math.min(run.interruptNs, timeNs);
                }
            });
            assertThat(findings.assumptions().getLast().detail()).isEqualTo("interrupted");
            run.assertClean(findings);
        }
    }

    @ParameterizedTest
    @MethodSource("perpetuals")
    void shouldLeaveOtherOrdersAndPositionsAlone(Venue market) throws Exception {
        final Run run = new Run(market);
        run.buyByHand("59000");
        assertThat(run.certify().with(Verdict.NOT_TESTED))
                .contains(Assumption.FILL, Assumption.DEAD_MAN_SWITCH)
                .doesNotContain(Assumption.CANCEL);
        run.buyByHand("60100");
        assertThat(run.certify().with(Verdict.NOT_TESTED)).containsExactly(Assumption.values());
        assertThat(run.account.holding(run.listing).open()).hasSize(1);
        assertThat(run.account.holding(run.listing).trades()).hasSize(1);
    }

    @Test
    void shouldEndInTimeAndNameTheLeftoversIfTheVenueDisappears() throws Exception {
        final Run run = new Run(Venue.BYBIT_LINEAR);
        run.exchange.listen(event -> {
            if (event.trade() != null) {
                run.wires.clear();
            }
        });
        assertThat(run.certify().leftovers()).anyMatch(each -> each.contains("test position of 0.00001 BTCUSDT"));
        assertThat(run.time.nowNs() - VirtualTime.START_NS).isLessThan(300 * VirtualTime.SECOND);
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldFindAChargeThatNoFillReports(Venue market) throws Exception {
        final Run run = new Run(market);
        run.exchange.later(
                5 * VirtualTime.SECOND,
                () -> run.exchange
                        .accounts()
                        .transfers()
                        .transfer(API_KEY, run.listing.market(), "USDT", new BigDecimal("-0.00001"), false));

        assertThat(run.certify().with(Verdict.VIOLATED))
                .map(Assumption::id)
                .isEqualTo(market == Venue.BINANCE_SPOT ? List.of("wallet") : List.of("wallet", "statement"));
    }

    @ParameterizedTest
    @MethodSource("perpetuals")
    void shouldNotBlameTheMarketForRejectedStops(Venue market) throws Exception {
        final Run run = new Run(market);
        run.isPriceMoving = false;
        run.exchange.listen(_ -> run.exchange.later(1, run::fall));

        final Findings findings = run.certify();

        assertThat(findings.isComplete())
                .as("%s", findings.assumptions().get(Assumption.BACKSTOP_FILL.ordinal()))
                .isFalse();
        assertThat(findings.assumptions()
                        .get(Assumption.BACKSTOP_FILL.ordinal())
                        .detail())
                .contains("rejected");
        run.assertClean(findings);
    }

    @Test
    void shouldFindThatOnlyOneStopMayRest() throws Exception {
        final Run run = new Run(Venue.BINANCE_USDM);
        run.exchange.listenToAlgos(_ -> {
            if (run.exchange.orders().algos().waiting().size() > 1) {
                run.exchange.later(1, () -> run.exchange.algos().cancelAll(API_KEY, run.listing));
            }
        });

        assertThat(run.certify().with(Verdict.VIOLATED)).map(Assumption::id).containsExactly("backstop-overlap");
    }

    @ParameterizedTest
    @MethodSource("perpetuals")
    void shouldHoldAtASlowVenue(Venue market) throws Exception {
        final Findings findings = new Run(market, 800 * VirtualTime.MS).certify();

        assertThat(findings.with(Verdict.HELD))
                .as("%s", findings)
                .map(Assumption::id)
                .contains("takeover", "wallet", "backstop-fill");
        assertThat(findings.with(Verdict.VIOLATED)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "BINANCE_USDM, maintenance=on",
        "OKX_SWAP, keys-expire-in=0",
        "BYBIT_LINEAR, delist-in=0&symbol=usdm:BTCUSDT",
        "OKX_SPOT, quantity-step=0.3&symbol=spot:BTCUSDT"
    })
    void shouldNotCertifyDuringAnEventAtTheExchange(Venue market, String event) throws Exception {
        final Run run = new Run(market);
        final TestPlan plan = run.plan(PositionSide.NET);
        new ExchangeEvents(run.exchange, run.venue.handlers()).apply(event);

        final Findings findings = run.certify(plan, WireJournal.NONE);

        assertThat(findings.isComplete()).isFalse();
        assertThat(findings.with(Verdict.VIOLATED)).as("%s", findings).isEmpty();
        assertThat(run.account.holding(run.listing).trades()).isEmpty();
    }
}
