package io.lockstep.gatewayegress.account;

import static io.lockstep.gatewayegress.account.PaperRig.COIN_LOTS;
import static io.lockstep.gatewayegress.account.PaperRig.PRICE_TICKS;
import static io.lockstep.gatewayegress.account.PaperRig.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.ResolveRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The account has traded the coins XAA, XAB and XAC at the paper venue. Rows of XAB are damaged on their way to the gateway. */
final class UnreadableItemsTest {
    private static final String COIN = "XAB";
    private static final List<Venue> MARKETS = List.of(
            Venue.BINANCE_SPOT,
            Venue.BINANCE_USDM,
            Venue.OKX_SPOT,
            Venue.OKX_SWAP,
            Venue.BYBIT_SPOT,
            Venue.BYBIT_LINEAR);
    private static final Set<String> NAMES = Set.of("symbol", "instId", "asset", "ccy", "coin", "currency");

    private static final Set<String> TRADE_IDS = Set.of("id", "tradeId", "execId");
    private static final Set<String> FEES =
            Set.of("commission", "commissionAsset", "fee", "feeCcy", "execFee", "feeCurrency");

    /** Any text is valid in these. Damage changes the row, but no other. */
    private static final Set<String> FREE_TEXT =
            Set.of("c", "clientOrderId", "clientAlgoId", "clOrdId", "algoClOrdId", "orderLinkId");

    /** Exchanges leave these out, or empty, if they do not apply. */
    private static final Set<String> OPTIONAL =
            Set.of(("origQty quantity qty sz stopPrice triggerPrice triggerPx slTriggerPx executedQty accFillSz"
                            + " cumExecQty updateTime unrealisedPnl totalPositionIM fee ordId symbol instId")
                    .split(" ", -1));

    @TempDir
    private Path directory;

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private PaperRig rig;

    private final List<AttemptId> backstops = new ArrayList<>();
    private final Set<UnreadableItem> skipped = new LinkedHashSet<>();
    private final Set<String> misread = new TreeSet<>();
    private boolean isSpot;
    private long startNs;

    private void trade(Venue market) throws IOException {
        rig = new PaperRig(directory, market, 3);
        rig.keepsBookmark = true;
        isSpot = VenueRegistry.isSpot(market);
        startNs = rig.nowNs;
        rig.lease();
        for (final int id : List.of(0, 1, 1, 2)) {
            rig.place(id, 2 * COIN_LOTS, 0);
            rig.run(1);
            backstops.add(rig.place(id, -COIN_LOTS / 2, PRICE_TICKS / 2));
            rig.run(1);
        }
    }

    /** Funding for each position, or on spot a deposit of each coin. */
    private void book() {
        for (final VenueShard shard : rig.shards) {
            if (isSpot) {
                rig.venue
                        .accounts()
                        .transfers()
                        .transfer(PaperRig.KEY, Market.SPOT, shard.baseAsset(), BigDecimal.ONE, true);
            } else {
                rig.venue
                        .marketData()
                        .mark(
                                rig.nowNs,
                                shard.instrumentId(),
                                PRICE_TICKS,
                                PRICE_TICKS,
                                100_000,
                                rig.nowNs + SECOND_NS);
            }
        }
        rig.run(2);
        rig.shards.stream()
                .filter(_ -> !isSpot)
                .forEach(shard -> rig.venue
                        .marketData()
                        .mark(
                                rig.nowNs,
                                shard.instrumentId(),
                                PRICE_TICKS,
                                PRICE_TICKS,
                                100_000,
                                rig.nowNs + 28_800 * SECOND_NS));
        rig.run(1);
    }

    static List<Venue> markets() {
        return MARKETS;
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldConfineAnyDamageOfAFieldToItsRow(Venue market) throws IOException {
        trade(market);
        book();
        rig.gateway.onCancel(backstops.get(1));
        rig.run(1);
        rig.restart();
        final VenueSession session = rig.session;
        final VenueShard shard = rig.shards.get(1);
        session.shards(rig.shards);
        session.skipUnreadable((item, _) -> skipped.add(item));
        rig.run(3);

        this.<VenueBalance>check(Kind.BALANCE, isSpot ? COIN : "USDT", then -> session.balances(rig.nowNs, then));
        this.<VenueTrade>check(
                Kind.FILL, COIN, then -> session.trades(rig.nowNs, shard, shard.hasTextIds() ? startNs : 1, then));
        this.<VenueOrder>check(Kind.OPEN_ORDER, COIN, then -> session.openOrdersAndStops(rig.nowNs, shard, then));
        this.<ListedOrder>check(Kind.OPEN_ORDER, COIN, then -> session.accountOrders(rig.nowNs, then));
        this.<PastOrder>check(Kind.PAST_ORDER, COIN, then -> session.latestOrders(rig.nowNs, shard.symbol(), then));
        this.<PastOrder>check(Kind.PAST_ORDER, COIN, then -> session.latestStops(rig.nowNs, shard.symbol(), then));
        if (market == Venue.BINANCE_SPOT) {
            this.<VenueTransfer>check(Kind.TRANSFER, COIN, then -> session.transferHistory(rig.nowNs, startNs, then));
        } else {
            this.<VenueBooking>check(Kind.BOOKING, COIN, then -> session.statement(rig.nowNs, startNs, then));
        }
        if (!isSpot) {
            this.<VenueBooking>check(
                    Kind.BOOKING, COIN + " " + funding(market), then -> session.bookings(rig.nowNs, startNs, then));
            this.<VenuePosition>check(Kind.POSITION, COIN, then -> session.positions(rig.nowNs, then));
        }

        assertThat(misread).as("changed without being reported").isEmpty();
    }

    private static String funding(Venue market) {
        return switch (market) {
            case BINANCE_USDM -> "FUNDING_FEE";
            case OKX_SWAP -> "\"type\":\"8\"";
            default -> "SETTLEMENT";
        };
    }

    private <T> void check(Kind kind, String marker, Consumer<Consumer<VenueAnswer<List<T>>>> query) {
        final Set<String> fields = new LinkedHashSet<>();
        rig.wire.tamper = (_, body) -> {
            RowDamage.fields(body, marker).forEach(fields::add);
            return body;
        };
        final List<T> intact = ask(query, kind.name());
        assertThat(skipped).isEmpty();
        assertThat(fields).as("%s", kind).isNotEmpty();
        for (final String field : fields) {
            for (final RowDamage damage : RowDamage.values()) {
                final String what = kind + " " + field + " " + damage;
                final List<String> done = new ArrayList<>();
                rig.wire.tamper = (_, body) -> {
                    final String damaged = done.isEmpty() ? damage.apply(body, marker, field) : body;
                    if (!damaged.equals(body)) {
                        done.add(field);
                    }
                    return damaged;
                };
                final List<T> read = ask(query, what);

                assertThat(intact.stream().filter(each -> !read.contains(each)))
                        .as(what)
                        .hasSizeLessThan(2);
                if (!skipped.isEmpty()) {
                    assertThat(read).as(what).isSubsetOf(intact);
                    assertScope(kind, marker.startsWith(COIN) && !NAMES.contains(field), what);
                } else if (!read.equals(intact)
                        && !FREE_TEXT.contains(field)
                        && !(damage.isOmission() && OPTIONAL.contains(field))) {
                    misread.add(kind + " " + field + (damage.isOmission() ? " omitted" : " " + damage));
                }
                skipped.clear();
            }
        }
    }

    private void assertScope(Kind kind, boolean isNamed, String what) {
        assertThat(skipped).as(what).singleElement().satisfies(item -> {
            assertThat(item.kind()).isEqualTo(kind);
            assertThat(item.affects(rig.shards.get(1), rig.shards)).isEqualTo(kind != Kind.PAST_ORDER);
            assertThat(isNamed && item.affects(rig.shards.getFirst(), rig.shards))
                    .isFalse();
        });
    }

    private <T> T ask(Consumer<Consumer<VenueAnswer<T>>> query, String what) {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        query.accept(answers::add);
        rig.await(120, () -> !answers.isEmpty());
        assertThat(answers.getFirst()).as(what).isInstanceOf(VenueAnswer.Ok.class);
        return ((VenueAnswer.Ok<T>) answers.getFirst()).value();
    }

    /** A list by the paths of its requests, and the fields with a row's amount or id at the three exchanges. */
    enum Listed {
        HOLDINGS(
                "account\\?|balance|position(Risk|s|/list\\?category=linear&limit)",
                "free cashBal walletBalance positionAmt pos size"),
        OPEN_ORDERS("open(Algo)?Orders|pending|realtime.*limit", "orderId algoId"),
        FILLS("Trades|trade/fills|execution/list", "qty fillSz execQty"),
        BOOKINGS("income|bills|transaction-log|sapi", "income balChg change amount");

        private final String paths;
        private final String fields;

        Listed(String paths, String fields) {
            this.paths = paths;
            this.fields = fields;
        }
    }

    private void damage(Listed list, String marker, Iterable<String> fields, RowDamage damage) {
        rig.wire.tamper = (target, body) -> {
            String damaged = body;
            for (final String field : fields) {
                damaged = target.matches(".*(" + list.paths + ").*") ? damage.apply(damaged, marker, field) : damaged;
            }
            return damaged;
        };
    }

    static Stream<Arguments> lists() {
        return MARKETS.stream().flatMap(market -> Stream.of(Listed.values()).map(list -> Arguments.of(market, list)));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void shouldStopOnlyTheShardsEntriesAndRecoverAfterATakeover(Venue market, Listed list) throws Exception {
        trade(market);
        rig.run(12);
        rig.restart();
        book();
        rig.buyOutside(1);
        damage(
                list,
                list == Listed.BOOKINGS && !isSpot ? COIN + " " + funding(market) : COIN,
                List.of(list.fields.split(" ", -1)),
                RowDamage.GARBAGE);
        rig.reports.clear();

        rig.lease(rig.shards, backstops);
        rig.run(20);

        assertOnlyOneShardIsStopped();
        assertExits();
        assertThat(rig.reports).doesNotContain("XAB 0").noneMatch(each -> each.startsWith("CANCELLED"));

        assertRecovery();
        assertThat(rig.reports.stream().filter(each -> each.startsWith("FILL")))
                .hasSize(8)
                .doesNotHaveDuplicates();
        assertThat(isSpot ? rig.transfers.values() : rig.funding).hasSize(3).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldStopTheAccountsEntriesWhileAHoldingHasNoName(Venue market) throws IOException {
        trade(market);
        damage(Listed.HOLDINGS, COIN, NAMES, RowDamage.NULL);
        rig.run(12);

        assertThat(enters(0)).isFalse();
        assertExits();
        assertRecovery();
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldOnlyReportAHoldingThatNoShardUses(Venue market) throws IOException {
        trade(market);
        rig.restart();
        damage(Listed.HOLDINGS, "XAC", List.of(Listed.HOLDINGS.fields.split(" ", -1)), RowDamage.GARBAGE);
        rig.reports.clear();
        rig.lease(rig.shards.subList(0, 2), backstops.subList(0, 3));
        rig.run(12);

        assertThat(rig.watch.warnings()).anyMatch(each -> each.matches("skipping an unreadable \\w+ of XAC.*"));
        assertThat(rig.watch.survey().exposure(rig.nowNs, true).items()).isNotEmpty();
        assertThat(enters(1)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldConfineAnUnreadableBracketToItsSymbol(Venue market) throws IOException {
        trade(market);
        final String marker = market == Venue.BINANCE_USDM ? "notionalFloor" : COIN;
        final Consumer<Consumer<VenueAnswer<VenueMargin>>> other =
                then -> rig.session.margin(rig.nowNs, rig.shards.getFirst(), then);
        final VenueMargin intact = ask(other, "margin");
        final Set<String> fields = new LinkedHashSet<>();
        rig.wire.tamper = (target, body) -> {
            RowDamage.fields(target.matches(".*(Bracket|tiers|risk-limit).*") ? body : "", marker)
                    .forEach(fields::add);
            return body;
        };
        this.<VenueMargin>ask(then -> rig.session.margin(rig.nowNs, rig.shards.get(1), then), "margin");
        assertThat(fields).isNotEmpty();

        for (final String field : fields) {
            for (final RowDamage damage : RowDamage.values()) {
                rig.wire.tamper = (target, body) -> target.matches(".*(Bracket|tiers|risk-limit).*XAB.*")
                        ? damage.apply(body, marker, field)
                        : body;
                final List<VenueAnswer<VenueMargin>> answers = new ArrayList<>();
                rig.session.margin(rig.nowNs, rig.shards.get(1), answers::add);

                assertThat(ask(other, field + " " + damage)).isEqualTo(intact);
                rig.await(60, () -> !answers.isEmpty());
                assertThat(answers.getFirst())
                        .as("%s %s", field, damage)
                        .matches(each -> each.isUnreadable()
                                || damage.isOmission()
                                || each.equals(new VenueAnswer.Ok<>(intact)));
            }
        }
        assertExits();
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP"})
    void shouldTakeOverAndPostponeAFillWhileAStopThatMayHaveCausedItIsUnreadable(Venue market) throws Exception {
        trade(market);
        rig.restart();
        rig.buyOutside(1);
        rig.wire.tamper = (target, body) -> target.matches(".*/(algoOrder|order-algo)\\?.*") && body.contains(COIN)
                ? body.replaceAll("\"(algoStatus|state)\"", "\"other\"")
                : body;
        rig.reports.clear();

        rig.lease(rig.shards, backstops);

        assertThat(rig.reports).doesNotContain("FILL 0");
        assertThat(enters(1)).isFalse();
        assertExits();
        assertRecovery();
        assertThat(rig.reports).containsOnlyOnce("FILL 0");
    }

    @Test
    void shouldExitWhileTheContractSizeIsUnreadable() throws IOException {
        trade(Venue.OKX_SWAP);
        rig.gateway.close();
        rig.start();
        rig.wire.tamper = (_, body) -> RowDamage.GARBAGE.apply(body, COIN, "ctVal");
        rig.lease(rig.shards, backstops);
        rig.run(3);

        assertOnlyOneShardIsStopped();
        assertExits();
        assertRecovery();
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldBookAFillOnceWhicheverFieldOfItsEventsIsDamaged(Venue market) throws IOException {
        trade(market);
        final Set<String> fields = new LinkedHashSet<>();
        rig.wire.tamperEvent = body -> {
            RowDamage.fields(isEvent(body) ? body : "", COIN).forEach(fields::add);
            return body;
        };
        assertThat(enters(1)).isTrue();
        assertThat(fields).isNotEmpty();

        for (final String field : List.copyOf(fields)) {
            for (final RowDamage damage : List.of(RowDamage.NULL, RowDamage.GARBAGE, RowDamage.HUGE_TEXT)) {
                rig.wire.tamperEvent = body -> isEvent(body) ? damage.apply(body, COIN, field) : body;
                rig.reports.clear();
                final String fill = "FILL " + rig.place(1, COIN_LOTS / 100, 0).orderId();
                rig.run(1);
                rig.await(
                        90,
                        () -> rig.gateway.isTrading()
                                && rig.reports.stream().anyMatch(each -> each.startsWith("FILL")));

                assertThat(rig.reports)
                        .as("%s %s", field, damage)
                        .filteredOn(each -> each.startsWith("FILL"))
                        .singleElement()
                        .isEqualTo(fill);
            }
        }
    }

    /** Damages the fill of a new order in its events and in every list. */
    private void damageFills(String fields, RowDamage damage) {
        final List<String> names = List.of(fields.split(" ", -1));
        damage(Listed.FILLS, COIN, names, damage);
        rig.wire.tamperEvent = body ->
                names.stream().reduce(body, (text, field) -> isEvent(body) ? damage.apply(text, COIN, field) : text);
        rig.reports.clear();
    }

    private void leaseUntraded(Venue market) throws IOException {
        rig = new PaperRig(Files.createTempDirectory(directory, "rig"), market, 3);
        rig.lease();
    }

    static Stream<Arguments> leases() {
        return MARKETS.stream().flatMap(market -> Stream.of(false, true).map(each -> Arguments.of(market, each)));
    }

    @ParameterizedTest
    @MethodSource("leases")
    void shouldBookAMissedFillOnceWhicheverListedFieldIsDamaged(Venue market, boolean isInherited) throws IOException {
        missFill(market);
        final Set<String> fields = new LinkedHashSet<>();
        rig.wire.tamper = (target, body) -> {
            RowDamage.fields(isFillList(target) ? body : "", COIN).forEach(fields::add);
            return body;
        };
        rig.lease();
        final PaperRig.Fill intact = List.copyOf(rig.bookedFills.values()).getFirst();
        assertThat(fields).hasSizeGreaterThan(8);

        for (final String field : fields) {
            rig.close();
            final AttemptId order;
            if (isInherited) {
                order = missFill(market);
                damage(Listed.FILLS, COIN, List.of(field), RowDamage.GARBAGE);
                takeOver(order);
            } else {
                leaseUntraded(market);
                missEvents();
                damage(Listed.FILLS, COIN, List.of(field), RowDamage.GARBAGE);
                order = rig.place(1, 2 * COIN_LOTS, 0);
                rig.run(60);
            }

            final boolean isAnonymous = TRADE_IDS.contains(field);
            final long assumedFee = VenueRegistry.isSpot(market) ? 2 * COIN_LOTS / 100 : 0;
            final long fee =
                    FEES.contains(field) && !rig.bookedFills.containsValue(intact) ? assumedFee : intact.feeUnits();
            final var fill = new PaperRig.Fill(order.orderId(), Side.BUY, 2 * COIN_LOTS, PRICE_TICKS + 1, fee);
            assertThat(rig.bookedFills.values()).as(field).hasSize(isAnonymous ? 0 : 1);
            assertThat(warnsOfNoStop()).as(field).isEqualTo(isAnonymous);
            assertThat(rig.gateway.inDoubt()).as(field).isEqualTo(isAnonymous ? 1 : 0);

            restartAndTakeOver(order);
            damageFills("none", RowDamage.GARBAGE);
            rig.run(12);
            restartAndTakeOver(order);
            assertThat(rig.bookedFills.values()).as(field).containsExactly(fill);
            assertThat(enters(1)).as(field).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("markets")
    void shouldBookTheUnreadableQuantitiesOfAnOpenOrder(Venue market) throws IOException {
        final AttemptId order = fillTwiceUnreadably(market);
        rig.run(90);

        assertThat(bookedLots(order)).isEqualTo(2 * COIN_LOTS);
        assertThat(rig.watch.warnings()).anyMatch(each -> each.contains("An unreadable fee counts as 0"));

        damageFills("none", RowDamage.GARBAGE);
        restartAndTakeOver(order);
        assertThat(bookedLots(order)).isEqualTo(2 * COIN_LOTS);
    }

    /** The earlier lease may have booked either fill, so the order's report does not tell what the engine lacks. */
    @ParameterizedTest
    @MethodSource("markets")
    void shouldWarnOfSeveralUnreadableQuantitiesAfterATakeoverUntilOneIsLeft(Venue market) throws IOException {
        final AttemptId order = fillTwiceUnreadably(market);
        restartAndTakeOver(order);

        assertThat(rig.bookedFills).isEmpty();
        assertThat(warnsOfNoStop()).isTrue();
        assertThat(enters(1)).isFalse();

        damageFills(Listed.FILLS.fields, RowDamage.GARBAGE);
        rig.run(30);
        assertThat(bookedLots(order)).isEqualTo(2 * COIN_LOTS);
        assertThat(warnsOfNoStop()).isFalse();
    }

    /** An order for three coins stays open after two fills of one coin. */
    private AttemptId fillTwiceUnreadably(Venue market) throws IOException {
        leaseUntraded(market);
        rig.venue.marketData().bestQuote(rig.nowNs, 1, rig.nowNs, PRICE_TICKS - 20, COIN_LOTS, PRICE_TICKS, COIN_LOTS);
        final AttemptId id = new AttemptId(1, 1_000, 1);
        rig.gateway.onPlace(
                rig.nowNs,
                new PlaceRequest(
                        id,
                        rig.epoch,
                        io.lockstep.codecs.outbox.Side.BUY,
                        OrderType.LIMIT,
                        TimeInForce.GTC,
                        false,
                        false,
                        PRICE_TICKS - 10,
                        3 * COIN_LOTS,
                        rig.nowNs,
                        rig.nowNs + 5 * SECOND_NS,
                        0));
        rig.run(1);
        missEvents();
        rig.wire.tamper =
                (target, body) -> isFillList(target) ? body.replaceAll("\"(qty|fillSz|execQty)\":\"", "$0x") : body;
        for (int i = 0; i < 2; i++) {
            rig.venue.marketData().trade(rig.nowNs, 1, Side.SELL, rig.nowNs, PRICE_TICKS - 10, COIN_LOTS);
            rig.run(1);
        }
        return id;
    }

    private void missEvents() {
        rig.wire.tamperEvent = body -> isEvent(body) ? body.replaceAll("\"(l|fillSz|execQty)\":\"", "$0x") : body;
    }

    private static boolean isFillList(String target) {
        return target.matches(".*(" + Listed.FILLS.paths + ").*");
    }

    private long bookedLots(AttemptId order) {
        assertThat(rig.bookedFills.values()).allMatch(fill -> fill.orderId() == order.orderId());
        return rig.bookedFills.values().stream().mapToLong(PaperRig.Fill::lots).sum();
    }

    private boolean warnsOfNoStop() {
        return rig.watch.warnings().stream().anyMatch(each -> each.contains(AccountWatch.NO_STOP));
    }

    private void restartAndTakeOver(AttemptId order) {
        final var tamper = rig.wire.tamper;
        rig.restart();
        rig.wire.tamper = tamper;
        takeOver(order);
    }

    @ParameterizedTest
    @EnumSource(names = {"OKX_SPOT", "OKX_SWAP", "BYBIT_SPOT", "BYBIT_LINEAR"})
    void shouldIdentifyAListedFillWithAWrongNameAfterATakeover(Venue market) throws IOException {
        final AttemptId order = missFill(market);
        damageFills("clOrdId orderLinkId", RowDamage.GARBAGE);
        takeOver(order);

        assertThat(rig.reports).contains("FILL " + order.orderId()).doesNotContain("FILL 0");
        assertThat(enters(1)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"OKX_SWAP", "BYBIT_LINEAR"})
    void shouldStopEntriesAndWarnIfAFillWithAWrongNameWasBookedBeforeItsOrderWasKnown(Venue market) throws IOException {
        final AttemptId order = missFill(market);
        damageFills("clOrdId orderLinkId", RowDamage.GARBAGE);
        rig.lease();
        resolve(order);
        assertThat(rig.reports).contains("FILL 0");
        damageFills("none", RowDamage.GARBAGE);

        assertThat(rig.watch.warnings()).anyMatch(each -> each.contains("wrong client order id"));
        assertOnlyOneShardIsStopped();
        assertExits();
    }

    /** The gateway ends before it reports an order's fill. */
    private AttemptId missFill(Venue market) throws IOException {
        leaseUntraded(market);
        final AttemptId order = rig.place(1, 2 * COIN_LOTS, 0);
        rig.run(1);
        rig.restart();
        rig.fills.clear();
        rig.bookedFills.clear();
        return order;
    }

    private void takeOver(AttemptId order) {
        rig.gateway.onGranted(rig.nowNs);
        rig.gateway.onLease(++rig.epoch, rig.shards, List.of());
        resolve(order);
    }

    private void resolve(AttemptId order) {
        rig.gateway.onResolve(new ResolveRequest(order, 2, 1, rig.nowNs - 3 * SECOND_NS, rig.nowNs));
        rig.gateway.onOutboxComplete();
        rig.run(20);
    }

    private static boolean isEvent(String body) {
        return body.startsWith("{") && (body.contains("\"topic\"") || !body.contains("\"id\":"));
    }

    @Test
    void shouldReadATransferFromTheHistoryIfItsEventIsUnreadable() throws IOException {
        trade(Venue.BINANCE_SPOT);
        rig.wire.tamperEvent = body -> isEvent(body) ? RowDamage.GARBAGE.apply(body, COIN, "d") : body;
        book();
        rig.run(40);

        assertThat(rig.transfers.values()).containsExactlyInAnyOrder("XAA 100000000", "XAB 100000000", "XAC 100000000");
    }

    /** The engine starts no slice of a hedged position on a shard for which the gateway reports that it sends only exits. */
    private void assertOnlyOneShardIsStopped() {
        assertThat(rig.watch.warnings()).anyMatch(each -> each.startsWith("entries are stopped on shards [1]"));
        assertThat(rig.gateway.sendObstacle(rig.nowNs)).isEqualTo(NotSentCause.EXITS_ONLY);
        assertThat(rig.gateway.extras().pollStatus(rig.nowNs)).isTrue();
        rig.renew();
        assertThat(enters(1)).isFalse();
        assertThat(enters(0)).isTrue();
        assertThat(rig.obstructedShards).containsExactly(1);
    }

    private boolean enters(int shardId) {
        final long orderId = rig.place(shardId, COIN_LOTS, 0).orderId();
        rig.await(5, () -> rig.reports.contains("FILL " + orderId) || rig.reports.contains("NOT_SENT " + orderId));
        return rig.reports.contains("FILL " + orderId);
    }

    private void assertExits() {
        final AttemptId close = rig.place(1, -COIN_LOTS, 0);
        final AttemptId backstop = rig.place(1, -COIN_LOTS, PRICE_TICKS / 2);
        rig.run(2);
        assertThat(rig.reports).contains("FILL " + close.orderId(), "ACCEPTED " + backstop.orderId());
    }

    private void assertRecovery() {
        rig.wire.tamper = (_, body) -> body;
        rig.run(25);
        assertThat(rig.watch.warnings()).noneMatch(each -> each.contains("entries are stopped"));
        assertThat(rig.gateway.sendObstacle(rig.nowNs)).isNull();
        assertThat(enters(1)).isTrue();
    }
}
