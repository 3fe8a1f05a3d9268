package io.lockstep.events;

import static io.lockstep.events.ScriptedLog.FEED;
import static io.lockstep.events.ScriptedLog.GATEWAY;
import static io.lockstep.events.ScriptedLog.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.events.alerts.Topic;
import io.lockstep.services.PlainInstrument;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A spot position with a stop, whose backstop has just been sent. */
final class BackstopAlertsTest {
    private final ScriptedLog log = new ScriptedLog();

    BackstopAlertsTest() {
        enableBackstops(log);
        log.submit(Side.BUY, 6_000_000, 1_000);
        log.fill(1, 1, Side.BUY, 6_000_000, "USDT");
        log.stop(5_900_000, 1_000);
    }

    @Test
    void shouldWarnOfABackstopThatStaysMissing() {
        assertThat(after(29)).isEmpty();
        assertThat(after(3)).containsExactly("FIRING WARNING A position on BTC/USDT at Binance has no full backstop");
        report(ExecutionKind.ACCEPTED);
        assertThat(after(32)).hasSize(2).last().asString().startsWith("RESOLVED");
    }

    @Test
    void shouldWarnOfABackstopThatStaysPartial() {
        report(ExecutionKind.ACCEPTED);
        log.fill(0, 2, Side.BUY, 6_000_000, "USDT");
        assertThat(after(32)).singleElement().asString().endsWith("has no full backstop");
    }

    @Test
    void shouldReportAnOutsideCancelOnce() {
        report(ExecutionKind.ACCEPTED);
        assertThat(after(40)).isEmpty();
        report(ExecutionKind.CANCELLED);
        assertThat(after(1))
                .containsExactly(
                        "EVENT WARNING A backstop on BTC/USDT at Binance (unassigned) was cancelled at the exchange");
        assertThat(after(310)).hasSize(1);
    }

    @Test
    void shouldWarnOfAPartThatACoarserStepLeavesWithoutAStop() {
        report(ExecutionKind.ACCEPTED);
        log.quote(0, 6_000_000);
        setStep(500);
        assertThat(after(3, Topic.ACCOUNT)).isEmpty();
        setStep(600);
        assertThat(after(3, Topic.ACCOUNT))
                .containsExactly(
                        "FIRING WARNING A part of the position on BTC/USDT at Binance is below the venue's quantity step");
    }

    @Test
    void shouldWarnOfALiveAccountWithoutBackstops() {
        final ScriptedLog live = new ScriptedLog();
        assertThat(live.notificationsAfter(40, Topic.BACKSTOP, VenueEnvironment.TESTNET))
                .isEmpty();
        assertThat(live.notificationsAfter(40, Topic.BACKSTOP, VenueEnvironment.LIVE))
                .containsExactly("FIRING WARNING The Binance account trades live without backstops");

        enableBackstops(live);
        assertThat(live.notificationsAfter(40, Topic.BACKSTOP, VenueEnvironment.LIVE))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("RESOLVED");
    }

    private static void enableBackstops(ScriptedLog log) {
        log.send(
                OPERATOR,
                log.begin(new RiskLimitSetEncoder())
                        .scopeKind(Scope.TOTAL)
                        .limitKind(RiskLimit.BACKSTOP_PPM)
                        .value(10_000));
    }

    private void setStep(long lots) {
        log.send(
                FEED,
                PlainInstrument.encode(log.begin(new InstrumentDefinedEncoder()), 0, "BTC", 1_000_000)
                        .quantityStepLots(lots)
                        .minNotionalUnits(1));
    }

    private void report(ExecutionKind kind) {
        log.send(
                GATEWAY,
                log.begin(new ExecutionReportEncoder())
                        .orderId(3)
                        .attempt(ClientOrderId.STOP_ATTEMPT)
                        .kind(kind)
                        .side(Side.SELL)
                        .liquidity(Liquidity.MAKER)
                        .fillOrigin(FillOrigin.ORDER));
    }

    /** Lets time pass, and returns all notifications about backstops. */
    private List<String> after(int seconds) {
        return after(seconds, Topic.BACKSTOP);
    }

    private List<String> after(int seconds, Topic topic) {
        return log.notificationsAfter(seconds, topic);
    }
}
