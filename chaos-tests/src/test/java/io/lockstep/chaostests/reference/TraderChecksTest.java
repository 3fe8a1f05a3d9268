package io.lockstep.chaostests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants each defect in the ledger or the status of a protected cell. */
final class TraderChecksTest {
    private static final String LEDGER = """
            fact=order orderId=1 market=SPOT symbol=BTCUSDT clientOrderId=L-1-0-1-1-1ekf side=BUY quantity=1
            fact=accepted orderId=1
            fact=fill orderId=1 price=60000 quantity=1 fee=0.001 feeAsset=BTC
            fact=order orderId=2 market=SPOT symbol=BTCUSDT clientOrderId=L-1-0-2-1ekf-1ekf side=SELL quantity=0.999 stopPrice=56430
            fact=accepted orderId=2
            fact=order orderId=3 market=SPOT symbol=SOLUSDT clientOrderId=L-1-4-3-1-2s side=BUY quantity=1
            fact=accepted orderId=3
            fact=fill orderId=3 price=3000 quantity=1 fee=3 feeAsset=USDT
            fact=order orderId=4 market=SPOT symbol=SOLUSDT clientOrderId=L-1-4-4-1ekf-2s side=SELL quantity=1 stopPrice=2821.5
            fact=accepted orderId=4
            fact=order orderId=5 market=USDM symbol=ETHUSDT clientOrderId=L-1-2-5-1-1 side=SELL quantity=2
            fact=accepted orderId=5
            fact=fill orderId=5 price=3000 quantity=2 fee=3 feeAsset=USDT
            fact=conditional algoId=1 symbol=ETHUSDT clientAlgoId=L-1-2-6-1ekf-1 side=BUY quantity=2 triggerPrice=3181.5
            """;
    private static final String CLOSE_OF_SHORT = """
            fact=order orderId=7 market=USDM symbol=ETHUSDT clientOrderId=L-1-2-7-1-1 side=BUY quantity=2 reduceOnly=true
            fact=accepted orderId=7
            fact=fill orderId=7 price=3160 quantity=2 fee=3 feeAsset=USDT
            """;
    private static final String END_OF_ITS_BACKSTOP = "fact=conditional-end orderId=0 algoId=1";

    private static OwnerLedger ledger(String text) {
        return new OwnerLedger(lines(text));
    }

    private static List<VenueLedgerFile.Line> lines(String text) {
        return text.lines()
                .map(line -> new VenueLedgerFile.Line(Stream.of(line.split(" "))
                        .map(field -> field.split("=", 2))
                        .collect(Collectors.toMap(field -> field[0], field -> field[1]))))
                .toList();
    }

    private static TradingStatus.Position position(
            String shard, String owner, String quantity, String stop, StopState state) {
        return new TradingStatus.Position(
                shard, owner, quantity, stop, state, BackstopState.CONFIRMED, null, null, "BTC", quantity, "BTC");
    }

    private static List<String> unprotected(String ledger, StopState ofShort) {
        return TraderChecks.unprotected(
                ledger(ledger),
                List.of(
                        position("BTCUSDT.spot#0", "unassigned", "0.999", "57000", StopState.ARMED),
                        position("SOLUSDT.spot#0", "rotation", "1", "2850", StopState.ARMED),
                        position("ETHUSDT.usdm#1", "leveraged", "-2", "3150", ofShort)));
    }

    @ParameterizedTest
    @CsvSource({"0.01, 0, ''", "0.005, 0, the legs differ", "0.02, 0.01, too much"})
    void shouldFindAMissingHedgeOrOneThatWasSentTwice(String hedged, String boughtLater, String finding) {
        final List<String> findings = new HedgeLedger(lines("""
                fact=order orderId=1 clientOrderId=L-1-0-1-1-2 side=BUY
                fact=fill orderId=1 timeNs=1 quantity=0.01 fee=0.00001 feeAsset=BTC
                fact=fill orderId=1 timeNs=3 quantity=%s feeAsset=USDT
                fact=order orderId=2 clientOrderId=LX1X5X2X1X2 side=SELL exchange=okx
                fact=fill orderId=2 timeNs=2 quantity=%s feeAsset=USDT
                """.formatted(boughtLater, hedged))).findings();

        assertThat(findings).hasSize(finding.isEmpty() ? 0 : 1).allMatch(each -> each.contains(finding));
    }

    @Test
    void shouldAcceptAProtectedCell() {
        assertThat(unprotected(LEDGER, StopState.ARMED)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "accepted orderId=2, rejected orderId=2, unassigned on BTCUSDT",
        "quantity=0.999, quantity=0.5, unassigned on BTCUSDT",
        "stopPrice=2821.5, stopPrice=2700, rotation on SOLUSDT",
        "triggerPrice=3181.5, triggerPrice=3118.5, leveraged on ETHUSDT",
        "L-1-4-4-1ekf-2s, L-1-4-4-1ekf-1, rotation on SOLUSDT",
        "quantity=2, quantity=3, leveraged on ETHUSDT",
        "fill orderId=1, expired orderId=1, unassigned has no position"
    })
    void shouldFindAWrongLedgerAlthoughStatusConfirmsTheBackstop(String right, String wrong, String finding) {
        assertThat(unprotected(LEDGER.replace(right, wrong), StopState.ARMED))
                .anyMatch(each -> each.startsWith(finding));
    }

    @Test
    void shouldFindALostStopOrBackstop() {
        assertThat(unprotected(LEDGER, StopState.CANCELLED))
                .singleElement()
                .asString()
                .contains("without an armed stop");
        assertThat(unprotected(LEDGER + END_OF_ITS_BACKSTOP, StopState.ARMED))
                .singleElement()
                .asString()
                .endsWith("backstops at the venue are []");
    }

    @Test
    void shouldRequireThatACrossedPositionAndItsBackstopEnd() {
        final Predicate<Double> isShort = quantity -> quantity < 0;

        assertThat(TraderChecks.unclosed(ledger(LEDGER), isShort))
                .containsExactly("leveraged on ETHUSDT.usdm#1 holds -2.0 after its stop was crossed");
        assertThat(TraderChecks.unclosed(ledger(LEDGER + CLOSE_OF_SHORT), isShort))
                .containsExactly("leveraged on ETHUSDT.usdm#1 has a backstop, but no position");
        assertThat(TraderChecks.unclosed(ledger(LEDGER + CLOSE_OF_SHORT + END_OF_ITS_BACKSTOP), isShort))
                .isEmpty();
    }

    @Test
    void shouldCountNoExitOrBackstopAsAnEntry() {
        assertThat(ledger(LEDGER + CLOSE_OF_SHORT).entries("leveraged")).isOne();
    }

    @Test
    void shouldExcuseAnIdleStrategyOnlyIfTheHeadlineSaysThatItCannotTrade() {
        final Headline headline = new Headline(
                Headline.Verdict.PARTLY,
                "PAPER",
                List.of(
                        new Headline.Line("maker", Headline.Verdict.YES, false, "maker can trade", false),
                        new Headline.Line("rotation", Headline.Verdict.NO, false, "the bot is OFFLINE", true)));

        assertThat(TraderChecks.unexplained(List.of("maker", "rotation", "leveraged"), headline))
                .map(finding -> finding.substring(0, finding.indexOf(' ')))
                .containsExactly("maker", "leveraged");
    }
}
