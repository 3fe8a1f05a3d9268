package io.lockstep.gatewayegress.account;

import static io.lockstep.gatewayegress.account.PaperRig.COIN_LOTS;
import static io.lockstep.gatewayegress.account.PaperRig.PRICE_TICKS;
import static io.lockstep.gatewayegress.account.PaperRig.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Precision, latency and acknowledgements as the exchanges have them. */
final class StrictVenueTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT"})
    void shouldSellAllThatRemainsAfterAFeeInTheBoughtCoin(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            for (final long lots : List.of(123_456L, 1_010L, 100_100L, 192_834L)) {
                rig.feeUnits = 0;
                rig.place(0, lots, 0);
                rig.run(1);
                final AttemptId sale = rig.place(0, rig.feeUnits - lots, 0);
                rig.run(1);
                assertThat(rig.reports).contains("FILL " + sale.orderId());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldReconcileAndCompareWhileEachResponseTakesOverASecond(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 12)) {
            rig.roundTripNs = SECOND_NS;
            rig.lease();
            rig.place(0, COIN_LOTS, 0);
            rig.place(0, -COIN_LOTS, 0);
            rig.run(310); // the last quick measurement of the venue's clock is stale by now
            assertThat(rig.reports.getLast()).startsWith("USDT");

            rig.disconnect();
            rig.await(10, rig.session::isReady);
            rig.await(15, rig.gateway::isTrading);
        }
    }

    @Test
    void shouldNotConfirmABackstopThatBybitRejectsAfterItsReceipt() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BYBIT_LINEAR, 1, "restrictions.bybit-late-rejections=true")) {
            rig.lease();
            rig.place(0, COIN_LOTS, 0);
            rig.run(1);
            rig.place(0, -COIN_LOTS, 950_00);
            rig.place(0, -COIN_LOTS, 1_050_00);
            rig.run(1);

            assertThat(rig.reports).filteredOn(each -> each.endsWith(" 2")).containsOnly("ACCEPTED 2");
            assertThat(rig.reports).filteredOn(each -> each.endsWith(" 3")).startsWith("EXPIRED 3");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldBookTheFundingOfASymbolOutsideTheCellAsATransfer(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 2)) {
            rig.lease();
            rig.place(1, COIN_LOTS, 0);
            rig.run(1);
            rig.lease(rig.shards.subList(0, 1), List.of());
            rig.venue.marketData().mark(rig.nowNs, 1, PRICE_TICKS, PRICE_TICKS, 100_000, rig.nowNs + SECOND_NS);
            rig.run(2);
            rig.venue.marketData().mark(rig.nowNs, 1, PRICE_TICKS, PRICE_TICKS, 100_000, rig.nowNs + 3_600 * SECOND_NS);
            rig.run(20);

            assertThat(rig.transfers.values()).containsExactly("USDT -10000000");
        }
    }

    @ParameterizedTest
    @CsvSource({"BINANCE_SPOT, 30", "OKX_SPOT, 30", "BYBIT_SPOT, 30", "BINANCE_SPOT, 0"})
    void shouldReportTheFillsOfAnAddedShardBeforeItsOpeningBalance(Venue market, int afterSeconds) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 2)) {
            rig.lease();
            rig.place(1, COIN_LOTS, 0);
            rig.run(1);
            rig.restart();
            rig.await(10, rig.session::isReady);
            rig.gateway.onLease(1, rig.shards.subList(0, 1), List.of());
            rig.run(afterSeconds);
            rig.reports.clear();

            rig.gateway.onShard(rig.shards.get(1));
            rig.run(20);

            assertThat(rig.reports)
                    .filteredOn(each -> !each.matches("(USDT|XAA) .*"))
                    .startsWith("FILL 1", "XAB 99900000");
        }
    }

    @Test
    void shouldReportTheFillsOfAnAddedShardBeforeItsBackstop() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_USDM, 12)) {
            rig.lease();
            rig.place(10, COIN_LOTS, 0);
            rig.run(1);
            rig.place(10, -COIN_LOTS, 950_00);
            rig.run(1);
            rig.restart();
            rig.await(10, rig.session::isReady);
            rig.gateway.onLease(1, rig.shards.subList(11, 12), List.of());
            rig.run(30);
            rig.reports.clear();

            rig.roundTripNs = SECOND_NS;
            rig.shards.subList(0, 11).forEach(rig.gateway::onShard);
            rig.run(90);

            assertThat(rig.reports)
                    .filteredOn(each -> each.matches("FILL 1|ACCEPTED 2"))
                    .startsWith("FILL 1", "ACCEPTED 2");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldEndABackstopThatFillsInPart(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            rig.place(0, COIN_LOTS, 0);
            rig.run(1);
            rig.place(0, -COIN_LOTS, 950_00);
            rig.run(1);

            rig.price(0, 940_00, COIN_LOTS / 4);
            rig.run(5);

            assertThat(rig.reports).containsOnlyOnce("FILL 2").containsAnyOf("EXPIRED 2", "CANCELLED 2");
        }
    }

    @ParameterizedTest
    @CsvSource({"BINANCE_USDM, usdm, leverageBracket", "OKX_SWAP, usdm, position-tiers", "BYBIT_SPOT, spot, fee-rate"})
    void shouldReadTheTermsAgainOnceAfterRejections(Venue market, String kind, String endpoint) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            rig.event("quantity-step=0.3&symbol=" + kind + ":XAAUSDT");
            rig.wire.requests.clear();

            for (int i = 0; i < 3; i++) {
                rig.place(0, COIN_LOTS, 0);
                rig.run(2);
            }

            assertThat(rig.reports).contains("REJECTED 3");
            assertThat(rig.wire.requests)
                    .filteredOn(each -> each.contains(endpoint))
                    .hasSize(1);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldTakeOver80PositionsWithin15Seconds(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 80)) {
            takeOver(rig, 300);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldTakeOverFromTheListsOfTheAccount(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 9)) {
            takeOver(rig, 1);
        }
    }

    /** One backstop fills while no gateway runs. */
    private static void takeOver(PaperRig rig, int phaseSeconds) {
        rig.lease();
        final List<AttemptId> stops = new ArrayList<>();
        for (final VenueShard shard : rig.shards) {
            rig.place(shard.shardId(), COIN_LOTS, 0);
            rig.run(1);
            stops.add(rig.place(shard.shardId(), -COIN_LOTS, 950_00));
        }
        rig.run(phaseSeconds);
        rig.restart();
        rig.price(0, 940_00, COIN_LOTS);
        rig.run(3);
        rig.roundTripNs = SECOND_NS;
        rig.reports.clear();

        rig.gateway.onLease(++rig.epoch, rig.shards, stops);
        rig.await(15, rig.gateway::isTrading);

        assertThat(rig.reports)
                .filteredOn(each -> each.startsWith("FILL"))
                .hasSize(stops.size() + 1)
                .doesNotHaveDuplicates()
                .doesNotContain("FILL 0");
        final AttemptId exit = rig.place(stops.size() - 1, -COIN_LOTS, 0);
        rig.await(2, () -> rig.reports.contains("FILL " + exit.orderId()));
        for (int second = 0; second < phaseSeconds; second += 10) {
            rig.place(1, COIN_LOTS / 10, 0);
            rig.run(10);
        }
        for (int i = 0; i < 4; i++) {
            rig.disconnect();
            rig.await(15, rig.session::isReady);
            rig.await(15, rig.gateway::isTrading);
            rig.run(phaseSeconds / 4);
        }
        assertThat(rig.session.figures(rig.nowNs).stops())
                .as("rate limit responses")
                .isZero();
    }
}
