package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Holdings that cannot be reported as settled are reported as samples. */
final class HoldingsSamplesTest extends AccountFixture {
    @Test
    void shouldSampleAnAccountThatNeverPausesEveryTenSeconds() {
        hasTraded();
        for (int second = 0; second < 40; second++) {
            trade(2 + second, true);
            run(1);
        }

        assertThat(holdings).allMatch(each -> each.startsWith("trade"));
        assertThat(samples)
                .filteredOn(each -> each.contains("USDT"))
                .hasSize(4)
                .allMatch(each -> each.matches("[3-6] uncertain, USDT 100000000000"));
        assertThat(samples).filteredOn(each -> each.endsWith("3: 0, 4: 0")).hasSize(4);
    }

    @Test
    void shouldReportATradeThatTheStreamMissedBeforeTheSample() {
        hasTraded();
        run(1);
        trade(2, false);
        run(5);

        assertThat(holdings).containsExactly("trade 2");
        assertThat(samples).contains("1 uncertain, USDT 100000000000");
    }

    @Test
    void shouldSampleTheWalletBehindAnOpenPosition() {
        position = "-0.002";
        hasTraded();
        run(6);

        assertThat(samples).containsExactly("0 uncertain, USDT 100000000000");
    }

    @Test
    void shouldSampleAWalletBeyond64BitsExactly() {
        wallet = "120000000000.00000001";
        hasTraded();
        run(6);

        assertThat(holdings).containsExactly("3: 0", "4: 0");
        assertThat(samples).containsExactly("0 uncertain, USDT 12000000000000000001");
    }
}
