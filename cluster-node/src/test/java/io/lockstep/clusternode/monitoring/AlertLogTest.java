package io.lockstep.clusternode.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.statemachine.engine.protection.Protection;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

final class AlertLogTest {
    private static final String SEE = ". See ops/runbooks/no-orders.md";

    private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private final AlertLog alerts = new AlertLog((_, _, _, _) -> {}, new SubstituteLogger("alerts", events, false));
    private final TestEngine engine = new TestEngine(alerts);

    private List<String> lines() {
        return events.stream()
                .map(event -> event.getLevel() + " "
                        + MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()))
                .toList();
    }

    @Test
    void shouldLogEachChangeOfTradingState() {
        alerts.endReplay(engine.state());
        engine.trading(Scope.ACCOUNT, TradingState.REDUCING);
        engine.trading(Scope.TOTAL, TradingState.HALTED);
        engine.trading(Scope.TOTAL, TradingState.ACTIVE);
        engine.approve();

        assertThat(lines())
                .containsExactly(
                        "WARN trading REDUCING on account 0, cause COMMAND" + SEE,
                        "WARN trading HALTED on everything, cause COMMAND" + SEE,
                        "INFO trading ACTIVE on everything");
    }

    @Test
    void shouldLogAHaltByALossLimit() {
        alerts.endReplay(engine.state());
        engine.limit(RiskLimit.DAILY_LOSS_UNITS, 50 * TestEngine.UNIT);
        engine.buy();
        engine.fill(1, 0, "");
        engine.advance(TestEngine.SECOND_NS);
        engine.quote(89, 91);
        engine.advance(TestEngine.SECOND_NS);

        assertThat(lines()).containsExactly("WARN trading HALTED on everything, cause DAILY_LOSS" + SEE);
    }

    @Test
    void shouldLogADifferenceAgainOnlyIfItsAmountChanges() {
        alerts.endReplay(engine.state());
        List.of(1000, 1500, 1500, 1600).forEach(engine::balance);

        assertThat(lines())
                .containsExactly(
                        "WARN ledger difference in wallet of account 0: ledger 1000.00000000, venue 1500.00000000 USDT",
                        "WARN trading HALTED on BTCUSDT.spot#0, cause DIFFERENCE" + SEE,
                        "WARN ledger difference in wallet of account 0: ledger 1000.00000000, venue 1600.00000000 USDT");
    }

    @Test
    void shouldLogEachOrderInDoubtOnce() {
        alerts.endReplay(engine.state());
        engine.buy();
        engine.buy();
        engine.report(1, ExecutionKind.IN_DOUBT);
        engine.report(1, ExecutionKind.IN_DOUBT);
        engine.report(1, ExecutionKind.ACCEPTED);
        engine.loseGateway();

        assertThat(lines())
                .containsExactly(
                        "WARN order 1 IN_DOUBT on BTCUSDT.spot#0, cause no definite response from the venue",
                        "INFO order 1 is no longer in doubt: WORKING",
                        "WARN order 2 IN_DOUBT on BTCUSDT.spot#0, cause the gateway's lease ended before it reported a result");
    }

    @Test
    void shouldLogAStrategyFaultWithItsExceptionOnOneLine() {
        alerts.endReplay(engine.state());
        engine.startFaultyStrategy(1, "mine");

        assertThat(lines())
                .singleElement()
                .asString()
                .startsWith(
                        "WARN strategy mine FAULTED on BTCUSDT.spot#0, cause java.lang.IllegalStateException: first line second line at ")
                .contains("onStart");
    }

    @Test
    void shouldLogOnlyWhatIsStillInForceAfterAReplay() {
        engine.trading(Scope.TOTAL, TradingState.HALTED);
        engine.trading(Scope.TOTAL, TradingState.ACTIVE);
        engine.approve();
        engine.buy();
        engine.report(1, ExecutionKind.IN_DOUBT);
        engine.startFaultyStrategy(1, "mine");
        engine.trading(Scope.SHARD, TradingState.HALTED);
        assertThat(lines()).isEmpty();

        alerts.endReplay(engine.state());

        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .isEqualTo("WARN trading is still HALTED on BTCUSDT.spot#0, cause COMMAND" + SEE),
                        line -> assertThat(line).startsWith("WARN strategy mine is still FAULTED, cause java.lang."),
                        line -> assertThat(line).isEqualTo("WARN order 1 is still IN_DOUBT on BTCUSDT.spot#0"));
    }

    @Test
    void shouldLogALiveAccountOnOtherPricesOnce() {
        alerts.endReplay(engine.state());
        engine.goLive(MarketOrigin.RECORDING);
        engine.goLive(MarketOrigin.RECORDING);

        assertThat(lines())
                .containsExactly(
                        "INFO prices of BTCUSDT.spot come from RECORDING",
                        "INFO account 0 is LIVE",
                        "WARN trading REDUCING on BTCUSDT.spot#0, cause PRICES_NOT_LIVE (origin RECORDING)" + SEE);
    }

    @Test
    void shouldLogAStopForUnownedCoinsThatCannotWork() {
        alerts.endReplay(engine.state());
        engine.balance(10, "BTC");
        engine.stop(90);
        assertThat(new Protection(engine.state()).monitored()).isEmpty();

        engine.loseGateway();
        for (int i = 0; i < 5; i++) {
            engine.advance(TestEngine.SECOND_NS);
            engine.quote(99, 101);
            alerts.reviewStops();
        }

        assertThat(lines())
                .singleElement()
                .asString()
                .startsWith("WARN position UNPROTECTED: 10 on BTCUSDT.spot#0 (unowned coins), stop 90 NO_GATEWAY");
        assertThat(new Protection(engine.state()).positions()).isEmpty();
    }

    @Test
    void shouldLogTheAlertOfAHedgedPosition() {
        alerts.endReplay(engine.state());
        engine.startPair(1, "carry");
        engine.fillFor(1);
        for (int i = 0; i < 30; i++) {
            engine.advance(TestEngine.SECOND_NS);
            alerts.reviewStops();
        }

        assertThat(lines()).anyMatch(line -> line.startsWith("WARN The BTC position of carry is unhedged"));
    }

    @Test
    void shouldLogAndExportAnUnprotectedPosition() {
        alerts.endReplay(engine.state());
        engine.buy();
        engine.fill(1, 0, "");
        engine.stop(90);
        alerts.reviewStops();
        engine.loseGateway();
        for (int i = 0; i < 5; i++) {
            assertThat(lines()).as("after %d s", i).hasSize(i < 4 ? 0 : 1);
            engine.advance(TestEngine.SECOND_NS);
            engine.quote(99, 101);
            alerts.reviewStops();
        }

        assertThat(lines())
                .singleElement()
                .asString()
                .startsWith("WARN position UNPROTECTED: 10 on BTCUSDT.spot#0 (unassigned), stop 90 NO_GATEWAY");
        assertThat(EngineSample.of(engine.state()).stream()
                        .filter(family -> family.name.equals("lockstep_position_unprotected"))
                        .flatMap(family -> family.samples.stream())
                        .map(sample -> sample.labelValues))
                .containsExactly(List.of("BTCUSDT.spot#0", "unassigned", "NO_GATEWAY"));
    }
}
