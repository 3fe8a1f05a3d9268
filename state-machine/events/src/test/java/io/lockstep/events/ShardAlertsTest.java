package io.lockstep.events;

import static io.lockstep.events.ScriptedLog.FEED;
import static io.lockstep.events.ScriptedLog.GATEWAY;
import static io.lockstep.events.ScriptedLog.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.LeverageReportEncoder;
import io.lockstep.codecs.log.LeverageRequestedEncoder;
import io.lockstep.codecs.log.MarginMode;
import io.lockstep.codecs.log.MarginReportEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.events.alerts.Topic;
import io.lockstep.services.PlainInstrument;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A manual long position on a perpetual at 60,000, with an isolated leverage of 20. */
final class ShardAlertsTest {
    private final ScriptedLog log = new ScriptedLog(ShardAlertsTest::perpetual);

    ShardAlertsTest() {
        log.send(
                GATEWAY,
                log.begin(new BalanceReportEncoder())
                        .epoch(1)
                        .walletUnits(1_000_00000000L)
                        .isSettled((short) 1)
                        .asset("USDT"));
        reportLeverage(20);
        log.submit(Side.BUY, 6_000_000, 1_000);
        log.fill(1, 1, Side.BUY, 6_000_000, "USDT");
    }

    @Test
    void shouldWarnOfAStopBeyondTheLiquidationPriceUntilTheLeverageIsLower() {
        assertThat(log.notificationsAfter(2, Topic.MARGIN)).isEmpty();
        log.stop(5_500_000, 1_000);
        assertThat(log.notificationsAfter(2, Topic.MARGIN))
                .singleElement()
                .asString()
                .matches(
                        "FIRING WARNING A stop or backstop on BTC/USDT perpetual at Binance lies beyond the liquidation price");
        reportLeverage(5);
        assertResolved(log.notificationsAfter(35, Topic.MARGIN));
    }

    @Test
    void shouldWarnOfALeverageThatIsChangedAtTheVenue() {
        requestLeverage(10);
        reportLeverage(10);
        log.send(GATEWAY, log.begin(new LeverageReportEncoder()).epoch(1).requestId(1));
        assertThat(log.notificationsAfter(2, Topic.MARGIN)).isEmpty();
        reportLeverage(25);
        assertThat(log.notificationsAfter(2, Topic.MARGIN))
                .singleElement()
                .asString()
                .endsWith("is not the requested one");
        reportLeverage(10);
        assertResolved(log.notificationsAfter(35, Topic.MARGIN));
    }

    @Test
    void shouldWarnOfARequestThatStaysUnconfirmed() {
        requestLeverage(10);
        assertThat(log.notificationsAfter(59, Topic.MARGIN)).isEmpty();
        assertThat(log.notificationsAfter(4, Topic.MARGIN)).hasSize(1);
    }

    @Test
    void shouldWarnOfAPositionThatCannotBeTraded() {
        log.send(
                FEED,
                perpetual(PlainInstrument.encode(log.begin(new InstrumentDefinedEncoder()), 0, "BTC", 1_000_000))
                        .status(InstrumentStatus.CLOSED));
        assertThat(log.notificationsAfter(2, Topic.DELISTING))
                .singleElement()
                .asString()
                .startsWith("FIRING WARNING The venue does not trade");
    }

    @Test
    void shouldWarnOnceNearTheLiquidationPriceWithoutAStop() {
        log.quote(0, 5_860_000);
        assertThat(log.notificationsAfter(2, Topic.MARGIN))
                .singleElement()
                .asString()
                .endsWith("is near its liquidation price");
        log.quote(0, 5_890_000);
        assertThat(log.notificationsAfter(70, Topic.MARGIN))
                .as("just above the threshold, and then stale")
                .hasSize(1);
        log.quote(0, 5_950_000);
        assertResolved(log.notificationsAfter(2, Topic.MARGIN));
    }

    private static InstrumentDefinedEncoder perpetual(InstrumentDefinedEncoder plain) {
        return plain.venue(VenueRegistry.DEFAULT.perpetual()).kind(InstrumentKind.LINEAR_PERPETUAL);
    }

    private static void assertResolved(List<String> notifications) {
        assertThat(notifications).hasSize(2).last().asString().startsWith("RESOLVED");
    }

    private void requestLeverage(int leverage) {
        log.send(
                OPERATOR,
                log.begin(new LeverageRequestedEncoder())
                        .marginMode(MarginMode.ISOLATED)
                        .leverage(leverage));
    }

    private void reportLeverage(int leverage) {
        final MarginReportEncoder report = log.begin(new MarginReportEncoder())
                .epoch(1)
                .marginMode(MarginMode.ISOLATED)
                .leverage(leverage);
        report.bracketsCount(1).next().maintenancePpm(4_000);
        log.send(GATEWAY, report);
    }
}
