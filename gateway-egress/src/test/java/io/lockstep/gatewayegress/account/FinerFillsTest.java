package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fills from a time when the venue's steps were finer than the shard's ticks and lots. */
final class FinerFillsTest extends AccountFixture {
    @ParameterizedTest
    @CsvSource({"0.001,0.001234", "100,100.123"})
    void shouldSkipAnOldOneAndReportACurrentOne(String usual, String finer) {
        foundFromNs = Long.MAX_VALUE;
        nowNs -= 3_600 * SECOND_NS;
        trade(1, false);
        nowNs += 7_200 * SECOND_NS;
        trade(2, false);
        trades.replaceAll((_, text) -> text.replace('"' + usual + '"', '"' + finer + '"'));
        lease(7);
        run(15);
        assertThat(gateway.isTrading()).isTrue();
        assertThat(executions).containsExactly("FILL of 0-0", "unrepresentable on 3");
        assertThat(holdings).contains("trade 2").doesNotContain("trade 1");
    }
}
