package io.lockstep.gatewayegress.account;

import static io.lockstep.gatewayegress.account.PaperRig.COIN_LOTS;
import static io.lockstep.gatewayegress.account.PaperRig.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MissedTransfersTest {
    @TempDir
    private Path directory;

    private static void transfer(PaperRig rig, long usdt) {
        rig.venue.accounts().transfers().transfer(PaperRig.KEY, Market.SPOT, "USDT", BigDecimal.valueOf(usdt), true);
        rig.run(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT"})
    void shouldBookEachTransferOnceAndBeforeTheWalletIsCompared(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.keepsBookmark = true;
            rig.lease();
            transfer(rig, 5);
            rig.run(12);
            rig.restart();
            transfer(rig, 5);
            transfer(rig, -2);
            rig.run(180);
            rig.reports.clear();

            rig.lease();
            assertThat(rig.reports).startsWith("TRANSFER", "TRANSFER").endsWith("USDT 100000800000000", "XAA 0");
            rig.restart();
            rig.lease();

            assertThat(rig.transfers.values()).containsExactly("USDT 500000000", "USDT 500000000", "USDT -200000000");
        }
    }

    /** A number is a transfer of coins. The reports are in the expected order. */
    @ParameterizedTest
    @CsvSource({
        "BINANCE_SPOT, 10 SELL 3, TRANSFER FILL TRANSFER",
        "OKX_SPOT, 10 SELL 3, TRANSFER FILL TRANSFER",
        "BYBIT_SPOT, 10 SELL 3, TRANSFER FILL TRANSFER",
        "BINANCE_SPOT, 1 SELL 2 SELL, TRANSFER FILL TRANSFER FILL",
        "OKX_SPOT, 10 -3 SELL BUY, TRANSFER FILL FILL TRANSFER",
        "BYBIT_SPOT, 10 SELL BUY -10, TRANSFER FILL FILL TRANSFER"
    })
    void shouldBookADepositBeforeTheSaleOfItsCoins(Venue market, String steps, String reports) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.keepsBookmark = true;
            rig.lease();
            rig.place(0, 2 * COIN_LOTS, 0);
            rig.run(12);
            rig.lease(); // begins the pause between two reads of Binance's history
            rig.gateway.onLeaseLost();
            for (final String step : steps.split(" ", -1)) {
                if (step.equals("BUY") || step.equals("SELL")) {
                    rig.tradeOutside(0, step);
                } else {
                    rig.venue
                            .accounts()
                            .transfers()
                            .transfer(PaperRig.KEY, Market.SPOT, "XAA", new BigDecimal(step), true);
                }
                rig.run(1);
            }
            rig.reports.clear();
            rig.lease();
            rig.run(30);

            assertThat(rig.reports)
                    .filteredOn(each -> each.equals("TRANSFER") || each.equals("FILL 0"))
                    .map(each -> each.replace(" 0", ""))
                    .containsExactly(reports.split(" ", -1));
        }
    }

    /** The cell holds 2 coins, and a round trip takes 100 ms. */
    private static void openPosition(PaperRig rig) {
        rig.keepsBookmark = true;
        rig.lease();
        rig.place(0, 2 * COIN_LOTS, 0);
        rig.run(12);
        rig.lease();
        rig.roundTripNs = SECOND_NS / 10;
        rig.reports.clear();
    }

    private static void depositCoins(PaperRig rig) {
        depositCoins(rig, BigDecimal.TEN);
    }

    private static void depositCoins(PaperRig rig, BigDecimal coins) {
        rig.venue.accounts().transfers().transfer(PaperRig.KEY, Market.SPOT, "XAA", coins, true);
    }

    private static List<String> bookings(PaperRig rig) {
        return rig.reports.stream()
                .filter(each -> each.equals("TRANSFER") || each.startsWith("FILL "))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"BINANCE_SPOT, 1", "OKX_SPOT, 1", "BYBIT_SPOT, 1", "OKX_SPOT, 8", "OKX_SPOT, 15", "BYBIT_SPOT, 15"})
    void shouldBookADepositBeforeAStreamedSale(Venue market, int secondsBetween) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            openPosition(rig);
            rig.run(3);
            depositCoins(rig);
            rig.run(secondsBetween);
            rig.tradeOutside(0, "SELL");
            rig.await(1, () -> rig.reports.contains("FILL 0"));
            rig.run(30);

            assertThat(bookings(rig)).containsExactly("TRANSFER", "FILL 0");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BINANCE_SPOT, 0",
        "BINANCE_SPOT, 400",
        "BINANCE_SPOT, 3000",
        "OKX_SPOT, 0",
        "OKX_SPOT, 400",
        "OKX_SPOT, 3000",
        "BYBIT_SPOT, 0",
        "BYBIT_SPOT, 400",
        "BYBIT_SPOT, 3000"
    })
    void shouldBookAMissedDepositBeforeASaleAfterTheReconnection(Venue market, long afterMs) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            openPosition(rig);
            rig.disconnect();
            depositCoins(rig);
            rig.await(30, rig.gateway::isConnected);
            final long saleNs = rig.nowNs + afterMs * 1_000_000;
            rig.await(5, () -> rig.nowNs >= saleNs);
            rig.tradeOutside(0, "SELL");
            rig.await(3, () -> rig.reports.contains("FILL 0") && rig.gateway.isTrading());
            rig.run(30);

            assertThat(bookings(rig)).containsExactly("TRANSFER", "FILL 0");
        }
    }

    /** The venue neither streams this deposit, nor lists it during these seconds. */
    private static void depositLate(PaperRig rig, int seconds) {
        depositLate(rig, seconds, BigDecimal.TEN);
    }

    private static void depositLate(PaperRig rig, int seconds, BigDecimal coins) {
        rig.faults.rate(Fault.EVENT_DROPPED, FaultPlan.ALWAYS_PPM);
        hideBookings(rig, rig.nowNs + seconds * SECOND_NS);
        depositCoins(rig, coins);
        rig.run(1);
        rig.faults.rate(Fault.EVENT_DROPPED, 0);
    }

    private static void hideBookings(PaperRig rig, long untilNs) {
        rig.wire.tamper = (target, body) -> {
            if (rig.nowNs >= untilNs) {
                return body;
            } else if (target.contains("bills")) {
                return "{\"code\":\"0\",\"msg\":\"\",\"data\":[]}";
            } else if (target.contains("transaction-log")) {
                return "{\"retCode\":0,\"retMsg\":\"OK\",\"result\":{\"list\":[],\"nextPageCursor\":\"\"}}";
            }
            return target.contains("hisrec") ? "[]" : body;
        };
    }

    @ParameterizedTest
    @CsvSource({"NONE", "COMPARISON", "LOST_FILL", "RECONNECTION", "RESTART_FIRST", "DOWNTIME", "RESTART_WHILE_WAITING"
    })
    void shouldHoldASaleUntilItsDepositIsListed(String event) throws Exception {
        for (final Venue market : List.of(Venue.BINANCE_SPOT, Venue.OKX_SPOT, Venue.BYBIT_SPOT)) {
            try (PaperRig rig = new PaperRig(Files.createDirectory(directory.resolve(market.name())), market, 1)) {
                openPosition(rig);
                rig.run(150);
                final long listedNs = rig.nowNs + 110 * SECOND_NS;
                depositLate(rig, 110);
                if (event.equals("DOWNTIME") || event.equals("RESTART_FIRST")) {
                    rig.restart();
                    hideBookings(rig, listedNs);
                }
                switch (event) {
                    case "COMPARISON" -> rig.run(40);
                    case "LOST_FILL" -> rig.faults.rate(Fault.EVENT_DROPPED, FaultPlan.ALWAYS_PPM);
                    case "RECONNECTION" -> rig.disconnect();
                    case "RESTART_FIRST" -> rig.lease();
                    default -> {}
                }
                rig.tradeOutside(0, "SELL");
                rig.reports.clear();
                rig.run(5);
                rig.faults.rate(Fault.EVENT_DROPPED, 0);
                if (event.equals("RESTART_WHILE_WAITING")) {
                    rig.restart();
                    hideBookings(rig, listedNs);
                }
                if (!rig.gateway.hasLease()) {
                    rig.lease();
                }
                rig.await(5, rig.gateway::isTrading);
                rig.reports.remove("FILL 1"); // a new lease reports it again
                rig.place(0, COIN_LOTS, 0);
                rig.await(1, () -> rig.reports.contains("FILL 2"));
                rig.await(130, () -> rig.reports.contains("FILL 0"));

                assertThat(bookings(rig)).as("%s", market).containsExactly("FILL 2", "TRANSFER", "FILL 0");
                assertThat(rig.nowNs - listedNs).isLessThan(21 * SECOND_NS);
                assertThat(rig.reports).as("%s", market).noneMatch(each -> each.startsWith("XAA"));
                assertThat(rig.wire.requests)
                        .filteredOn(each -> each.contains("hisrec"))
                        .hasSizeLessThan(15);
                rig.await(30, () -> rig.reports.contains("XAA 1199700000"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"OKX_SPOT, bills", "BYBIT_SPOT, transaction-log"})
    void shouldHoldASaleWhileTheQueryOfItsDepositFails(Venue market, String path) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            openPosition(rig);
            rig.run(150);
            rig.wire.rejections.put(path, 50001);
            depositCoins(rig);
            rig.tradeOutside(0, "SELL");
            rig.run(60);
            rig.wire.rejections.clear();
            rig.await(6, () -> rig.reports.contains("FILL 0"));

            assertThat(bookings(rig)).containsExactly("TRANSFER", "FILL 0");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BINANCE_SPOT, 0",
        "BINANCE_SPOT, 150",
        "OKX_SPOT, 0",
        "OKX_SPOT, 150",
        "BYBIT_SPOT, 0",
        "BYBIT_SPOT, 150"
    })
    void shouldReportASaleOfAPositionsCoinsAtOnce(Venue market, int secondsAfterTakeover) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            openPosition(rig);
            rig.run(secondsAfterTakeover);
            rig.tradeOutside(0, "SELL");

            rig.await(1, () -> rig.reports.contains("FILL 0"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT"})
    void shouldReportASaleOfAPositionsCoinsBeforeTheTakeoverEnds(Venue market) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            openPosition(rig);
            rig.restart();
            rig.tradeOutside(0, "SELL");
            rig.run(1);
            rig.lease(rig.shards, List.of());

            assertThat(rig.reports).contains("FILL 0");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 150})
    void shouldReportASaleOfLongUnownedCoinsAtOnce(int secondsAfterTakeover) throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            depositCoins(rig);
            openPosition(rig);
            rig.run(secondsAfterTakeover);
            rig.tradeOutside(0, "SELL");

            rig.await(1, () -> rig.reports.contains("FILL 0"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT"})
    void shouldHoldASaleOfADepositAndSomeOfAPositionsCoins(Venue market) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            openPosition(rig);
            depositLate(rig, 60, new BigDecimal("0.5"));
            rig.tradeOutside(0, "SELL");
            rig.await(90, () -> rig.reports.contains("FILL 0"));

            assertThat(bookings(rig)).containsExactly("TRANSFER", "FILL 0");
        }
    }

    /** The surplus is dust, or tolerated, or recorded and less than the sale, or unknown below level 11. */
    @ParameterizedTest
    @CsvSource({"0.005, 0, 0, true", "10, 10, 0, true", "0.5, 0, 150, true", "10, 0, 0, false"})
    void shouldReportASaleAtOnceDespiteASurplus(BigDecimal coins, long tolerance, int ageSeconds, boolean isLevel11)
            throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            openPosition(rig);
            rig.toleranceUnits = tolerance * COIN_LOTS;
            rig.answersLedgerQuery = isLevel11;
            depositLate(rig, 1_000, coins);
            rig.run(ageSeconds);
            rig.tradeOutside(0, "SELL");

            rig.await(1, () -> rig.reports.contains("FILL 0"));
        }
    }

    @Test
    void shouldNotTakeASaleThatANewLeaseReadsAgainForASurplus() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            openPosition(rig);
            rig.tradeOutside(0, "SELL");
            rig.run(1);
            rig.place(0, COIN_LOTS, 0);
            rig.run(1);
            rig.restart();
            rig.tradeOutside(0, "SELL");
            rig.run(1);
            rig.lease();

            assertThat(rig.bookedFills).hasSize(4);
        }
    }

    @ParameterizedTest
    @CsvSource({"nothing, 120, 126", "bills, 144, 146", "balance, 9, 11"})
    void shouldLimitTheWait(String failingPath, int minSeconds, int maxSeconds) throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            openPosition(rig);
            rig.run(150);
            depositLate(rig, 1_000);
            rig.wire.rejections.put(failingPath, 50001);
            rig.tradeOutside(0, "SELL");
            rig.run(minSeconds);
            assertThat(bookings(rig)).isEmpty();

            rig.await(maxSeconds - minSeconds, () -> rig.reports.contains("FILL 0"));
        }
    }

    @Test
    void shouldReportASaleWhileANewLeaseWouldStillFindIt() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            openPosition(rig);
            depositLate(rig, 110);
            rig.tradeOutside(0, "SELL");
            rig.run(2);
            for (int i = 0; i < 210; i++) {
                rig.buyOutside(0);
                final long nextNs = rig.nowNs + SECOND_NS / 5;
                rig.await(1, () -> rig.nowNs >= nextNs);
            }

            assertThat(List.copyOf(rig.bookedFills.values()).get(201).side()).isEqualTo(Side.SELL);
        }
    }

    @Test
    void shouldNotHoldASaleForLongNorAnOwnFillAtAll() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            openPosition(rig);
            rig.place(0, COIN_LOTS, 0);
            rig.wire.rejections.put("openOrders", -1000); // the takeover cannot end
            rig.gateway.onReady();
            rig.tradeOutside(0, "SELL");
            rig.run(1);
            assertThat(bookings(rig)).containsExactly("FILL 2");

            rig.run(10);
            assertThat(rig.gateway.isTrading()).isFalse();
            assertThat(bookings(rig)).containsExactly("FILL 2", "FILL 0");
        }
    }

    @Test
    void shouldBookASaleAtOnceIfTheBookingsCannotBeRead() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            openPosition(rig);
            rig.wire.rejections.put("bills", 50001);
            rig.tradeOutside(0, "SELL");

            rig.await(1, () -> rig.reports.contains("FILL 0"));
        }
    }

    @Test
    void shouldBookAWaitingSaleOnceUnderANewLease() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.BYBIT_SPOT, 1)) {
            openPosition(rig);
            rig.gateway.onLeaseLost();
            depositCoins(rig);
            rig.tradeOutside(0, "SELL");
            rig.run(1);
            rig.lease();
            rig.run(30);

            assertThat(bookings(rig)).containsSubsequence("TRANSFER", "FILL 0").containsOnlyOnce("FILL 0");
        }
    }

    @Test
    void shouldShareReadsAmongManySales() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SPOT, 1)) {
            openPosition(rig);
            depositCoins(rig);
            rig.wire.requests.clear();
            for (int i = 0; i < 10; i++) {
                rig.tradeOutside(0, "SELL");
                final long nextNs = rig.nowNs + SECOND_NS / 5;
                rig.await(1, () -> rig.nowNs >= nextNs);
            }
            rig.run(1);

            assertThat(bookings(rig)).startsWith("TRANSFER").hasSize(11);
            assertThat(rig.wire.requests)
                    .filteredOn(each -> each.contains("bills"))
                    .hasSizeBetween(1, 4);
        }
    }

    @Test
    void shouldBookATransferWhoseEventIsLostBeforeTheWalletIsCompared() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.keepsBookmark = true;
            rig.lease();
            transfer(rig, 5);
            rig.run(30);
            rig.faults.rate(Fault.EVENT_DROPPED, FaultPlan.ALWAYS_PPM);
            transfer(rig, 5);
            rig.faults.rate(Fault.EVENT_DROPPED, 0);
            transfer(rig, -2);
            rig.reports.clear();
            rig.run(60);

            assertThat(rig.reports).containsSubsequence("TRANSFER", "USDT 100000800000000");
            assertThat(rig.reports.subList(0, rig.reports.indexOf("TRANSFER"))).doesNotContain("USDT 100000800000000");
            assertThat(rig.transfers.values())
                    .containsExactlyInAnyOrder("USDT 500000000", "USDT 500000000", "USDT -200000000");
        }
    }

    @Test
    void shouldReadALostTransferWithoutAPauseInARecovery() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.keepsBookmark = true;
            rig.lease();
            rig.restore(rig.nowNs, rig.shards);
            rig.reports.clear();
            rig.faults.rate(Fault.EVENT_DROPPED, FaultPlan.ALWAYS_PPM);
            transfer(rig, 5);
            rig.faults.rate(Fault.EVENT_DROPPED, 0);
            rig.run(8);
            assertThat(rig.reports).contains("TRANSFER");

            // The round that books the transfer is not settled, and the next one reads the history once more.
            rig.await(14, () -> rig.reports.contains("USDT 100000500000000"));
        }
    }

    @Test
    void shouldNotReadTheHistoryForChangesThatAreBooked() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.keepsBookmark = true;
            rig.lease();
            rig.run(30);
            final List<String> requests = new ArrayList<>();
            rig.wire.tamper = (target, body) -> {
                requests.add(target);
                return body;
            };
            rig.place(0, 3 * COIN_LOTS + 1, 0);
            transfer(rig, 5);
            rig.place(0, -COIN_LOTS - 7, 0);
            rig.run(60);

            assertThat(rig.fills).hasSize(2);
            assertThat(requests).isNotEmpty().noneMatch(target -> target.contains("hisrec"));
        }
    }

    @Tag("long")
    @Test
    void shouldEndEqualToTheVenueAfterRandomOutages() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.keepsBookmark = true;
            final Random random = new Random(1);
            final List<String> expected = new ArrayList<>();
            rig.lease();
            for (int i = 0; i < 40; i++) {
                final int outage = random.nextInt(4);
                if (outage == 0) {
                    rig.restart();
                } else if (outage == 1) {
                    rig.disconnect();
                }
                final long usdt = random.nextBoolean() ? 5 : -5;
                transfer(rig, usdt);
                expected.add("USDT " + usdt * COIN_LOTS);
                rig.run(random.nextInt(40));
                if (outage == 0) {
                    rig.lease();
                }
            }
            rig.run(30);

            assertThat(rig.transfers.values()).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void shouldNotRepeatWhatAnotherGatewayMayHaveBookedWithoutABookmark() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.lease();

            rig.restart();
            transfer(rig, 5);

            rig.lease();
            rig.disconnect();
            rig.run(30);

            assertThat(rig.transfers).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"deposit/hisrec, -1021", "deposit/hisrec, -1003", "startTime, -2015"})
    void shouldNotTakeAPassingRejectionForAnEmptyHistory(String path, int code) throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.keepsBookmark = true;
            rig.lease();
            rig.restart();
            transfer(rig, 5);
            rig.wire.rejections.putAll(Map.of(path, code, "subUserHistory", -12022));
            rig.reports.clear();
            rig.lease();
            rig.run(70);
            rig.wire.rejections.remove(path);

            rig.await(60, () -> rig.reports.contains("USDT 100000500000000"));
            assertThat(rig.reports).startsWith("TRANSFER");
        }
    }
}
