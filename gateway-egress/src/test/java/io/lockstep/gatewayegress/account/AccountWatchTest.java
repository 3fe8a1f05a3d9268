package io.lockstep.gatewayegress.account;

import static io.lockstep.gatewayegress.account.PaperRig.COIN_LOTS;
import static io.lockstep.gatewayegress.account.PaperRig.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.venue.faults.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AccountWatchTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldReconnectAStreamThatDeliversNoFills(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            rig.faults.rate(Fault.SILENT_STREAM, 1_000_000);
            rig.run(2);
            rig.faults.rate(Fault.SILENT_STREAM, 0);
            rig.place(0, COIN_LOTS, 0);
            rig.await(15, () -> rig.reports.contains("FILL 1"));
            rig.place(0, COIN_LOTS, 0);
            rig.await(20, () -> !rig.gateway.isTrading());
            assertThat(rig.reports).contains("FILL 2");

            rig.await(15, rig.gateway::isTrading);
            rig.place(0, COIN_LOTS, 0);
            rig.await(1, () -> rig.reports.contains("FILL 3"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldGiveUpTheLeaseWhileTheKeyIsExpired(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            rig.run(12);
            assertThat(rig.watch.problem()).isEmpty();
            assertThat(rig.watch.warnings()).isEmpty();
            assertThat(rig.election.mustYield()).isFalse();

            rig.event("keys-expire-in=0");
            rig.await(21, rig.election::mustYield);
            assertThat(rig.election.mayAsk()).isFalse();

            rig.event("keys-expire-in=9999999");
            rig.await(15, () -> rig.election.mayAsk() && rig.gateway.isTrading());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldResumeAfterMaintenance(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            rig.event("maintenance=on");
            rig.run(9);
            assertThat(rig.election.mustYield()).isFalse();
            rig.await(2, rig.election::mustYield);

            rig.event("maintenance=off");
            rig.await(15, () -> rig.election.mayAsk() && rig.gateway.isTrading());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldReportAKeyThatMayNotTrade(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1, "restrictions.key-may-trade=false")) {
            rig.lease();

            assertThat(rig.watch.problem()).isEqualTo("the API key may not trade");
            assertThat(rig.gateway.isConnected()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldFindAStandbysKeyThatMayNotTrade(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1, "restrictions.key-may-trade=false")) {
            rig.await(20, rig.watch.standbyKey()::isUnusable);

            assertThat(rig.gateway.isConnected()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldAcceptAStandbysKeyThatMayTrade(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.run(20);

            assertThat(rig.gateway.isConnected()).isTrue();
            assertThat(rig.watch.standbyKey().isUnusable()).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "BYBIT_LINEAR"})
    void shouldWarnAWeekBeforeTheKeyExpires(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.event("keys-expire-in=" + (TimeUnit.DAYS.toSeconds(7) + 10));
            rig.lease();
            assertThat(rig.watch.warnings()).isEmpty();

            rig.run(10);
            assertThat(rig.watch.warnings()).singleElement().asString().contains("expires at 2027-01-22T08:00:11Z");
        }
    }

    @Test
    void shouldReportQueriesThatTimeOut() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BYBIT_LINEAR, 1)) {
            rig.lease();
            rig.roundTripNs = 3 * SECOND_NS;
            rig.await(20, () -> rig.watch.problem().contains("answer-timeout"));
            rig.roundTripNs = 0;
            rig.await(12, () -> rig.watch.problem().isEmpty());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldNameWhatALostShardHasAtTheVenue(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 2)) {
            rig.lease();
            rig.place(1, COIN_LOTS, 0);
            rig.run(1);
            rig.place(1, -COIN_LOTS / 2, 950_00);
            rig.run(1);
            rig.restart();

            rig.lease(rig.shards.subList(0, 1), List.of());
            rig.run(3);

            assertThat(rig.watch.warnings())
                    .hasSize(VenueRegistry.isSpot(market) ? 1 : 2)
                    .allMatch(each -> each.contains("XAB"))
                    .anyMatch(each -> each.contains("this cell's backstop"));
            rig.gateway.onShard(rig.shards.get(1));
            rig.await(7, () -> rig.watch.warnings().isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "maintenance=1",
                "keys-expire-in=1h",
                "delist-in=5",
                "price-step=0.001&symbol=spot:XAAUSDT",
                "quantity-step=0&symbol=spot:XAAUSDT",
                "delist-in=5&symbol=usdm:XAAUSDT"
            })
    void shouldRejectAnInvalidEvent(String query) throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_SPOT, 1)) {
            assertThatThrownBy(() -> rig.event(query)).hasMessageContaining("must be");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldReportAtOnceWhyItCannotSend(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            assertThat(rig.gateway.extras().pollStatus(rig.nowNs)).isFalse();
            rig.roundTripNs = PaperRig.SECOND_NS / 10;
            rig.disconnect();
            assertReports(rig, NotSentCause.DISCONNECTED);
            rig.await(10, rig.gateway::isConnected);
            assertReports(rig, NotSentCause.NOT_READY);
            rig.await(10, rig.gateway::isTrading);
            assertReports(rig, null);

            new AccountShutdown(rig.gateway).cancelOrders();
            assertReports(rig, NotSentCause.SHUTDOWN);
        }
    }

    private static void assertReports(PaperRig rig, @Nullable NotSentCause cause) {
        assertThat(rig.gateway.sendObstacle(rig.nowNs)).isEqualTo(cause);
        assertThat(rig.gateway.extras().pollStatus(rig.nowNs)).isTrue();
        assertThat(rig.gateway.extras().pollStatus(rig.nowNs)).isFalse();
    }

    @Test
    void shouldReportAnExhaustedRateLimit() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_USDM, 1)) {
            rig.lease();
            for (int i = 0; i < 300; i++) {
                rig.place(0, COIN_LOTS / 100, 0);
            }
            assertReports(rig, NotSentCause.OVER_BUDGET);
            rig.run(11);
            assertReports(rig, null);
        }
    }
}
