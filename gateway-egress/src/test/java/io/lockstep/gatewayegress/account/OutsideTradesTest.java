package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The cell has a shard for the first symbol only. */
final class OutsideTradesTest {
    @TempDir
    private Path directory;

    private static void lease(PaperRig rig) {
        rig.keepsBookmark = true;
        rig.lease(rig.shards.subList(0, 1), List.of());
        rig.run(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldWarnOfATradeDuringAnOutageAndOfOneWhileTrading(Venue market) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 3)) {
            lease(rig);
            rig.place(0, PaperRig.COIN_LOTS, 0);
            rig.run(1);
            rig.restart();
            rig.buyOutside(1);
            lease(rig);
            assertThat(warnings(rig)).singleElement().asString().contains("XAB");

            rig.buyOutside(2);
            rig.await(15, () -> warnings(rig).size() == 2);
        }
    }

    private static List<String> warnings(PaperRig rig) {
        return rig.watch.warnings().stream()
                .filter(each -> each.contains("has traded"))
                .toList();
    }

    @Test
    void shouldBookAnyNumberOfPairsBeforeTheWalletIsCompared() throws Exception {
        final int pairs = 120;
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1 + pairs, "limits.spot-weight-1m=6000")) {
            lease(rig);
            rig.restart();
            for (int id = 1; id <= pairs; id++) {
                rig.buyOutside(id);
            }
            rig.run(180);
            rig.reports.clear();

            lease(rig);
            rig.disconnect();
            rig.await(120, () -> rig.reports.contains("XAA 0"));

            assertThat(rig.reports.subList(0, rig.reports.indexOf("XAA 0")))
                    .filteredOn("TRANSFER"::equals)
                    .hasSize(pairs);
            assertThat(rig.transfers).hasSize(pairs);
            assertThat(warnings(rig)).hasSize(6).last().asString().contains("further symbols");
        }
    }

    @Test
    void shouldStartTheBookmarkBeforeTheOpeningBalances() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            rig.gateway.extras().onLease(rig::renew);
            lease(rig);
            rig.run(25);

            assertThat(rig.reports)
                    .startsWith("BOOKMARK")
                    .containsOnlyOnce("BOOKMARK")
                    .contains("XAA 0");
        }
    }

    @Test
    void shouldEndAWarningAfterAnHour() {
        final OutsideTrades trades = new OutsideTrades();
        trades.onFound(0, "XABUSDT", false);
        assertThat(trades.warnings(3_600 * PaperRig.SECOND_NS)).hasSize(1);
        assertThat(trades.warnings(3_601 * PaperRig.SECOND_NS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 80", "true, 0"})
    void shouldSearchOnlyListedPairsAndNoAssetsThatATestnetHasGranted(boolean isTestnet, int requests)
            throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 81, "limits.spot-weight-1m=6000")) {
            rig.shards.forEach(shard -> rig.venue
                    .accounts()
                    .transfers()
                    .transfer(PaperRig.KEY, Market.SPOT, shard.baseAsset(), BigDecimal.ONE, true));
            for (int i = 0; i < 20; i++) {
                rig.venue.accounts().transfers().transfer(PaperRig.KEY, Market.SPOT, "Y" + i, BigDecimal.ONE, true);
            }
            lease(rig);
            rig.isTestnet = isTestnet;
            rig.restart();
            lease(rig);
            rig.await(60, rig.session::isStatementComplete);

            assertThat(rig.wire.requests)
                    .filteredOn(each -> each.contains("myTrades") && !each.contains("XAA"))
                    .hasSize(requests);
        }
    }

    @Test
    void shouldRepeatASearchThatARateLimitHasRejected() throws Exception {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 2)) {
            lease(rig);
            rig.restart();
            rig.buyOutside(1);
            rig.wire.rejections.put("myTrades?symbol=XAB", -1003);
            rig.venue.later(5 * PaperRig.SECOND_NS, rig.wire.rejections::clear);
            lease(rig);

            rig.await(60, () -> rig.transfers.size() == 1);
        }
    }
}
