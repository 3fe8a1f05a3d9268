package io.lockstep.gatewayegress.account;

import static io.lockstep.gatewayegress.account.PaperRig.COIN_LOTS;
import static io.lockstep.gatewayegress.account.PaperRig.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import java.io.IOException;
import java.math.BigDecimal;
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
        rig.venue.accounts().transfers().transfer(PaperRig.KEY, Market.SPOT, "XAA", BigDecimal.TEN, true);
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
