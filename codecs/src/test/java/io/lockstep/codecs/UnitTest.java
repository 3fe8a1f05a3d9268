package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnitTest {
    private static Unit unit(String name) {
        return Unit.of(name, Unit.amount(-3, "BTC"), "USDT");
    }

    @ParameterizedTest
    @CsvSource({
        "quantityLots, 0.25, 250",
        "quantityLots, 0.25 BTC, 250",
        "MAX_ORDER_LOTS, .25btc, 250",
        "targetLots, -1, -1000",
        "cooldownNs, 500, 500",
        "cooldownNs, 500ms, 500000000",
        "cooldownNs, 1.5 s, 1500000000",
        "cooldownNs, 1 minute, 60000000000",
        "cooldownNs, 2 millis, 2000000",
        "WINDOW_NS, 1m, 60000000000",
        "halfSpreadPpm, 500, 500",
        "halfSpreadPpm, 0.05%, 500",
        "halfSpreadPpm, 2.5bp, 250",
        "leavePpm, -2%, -20000",
        "MARGIN_USE_PPM, 50%, 500000",
        "buyBelowBp, 10, 10",
        "buyBelowBp, 0.1 %, 10",
        "sizeUnits, 100.5, 10050000000",
        "DAILY_LOSS_UNITS, 100.5 USDT, 10050000000",
        "assumedFundingPpb, 0.0001%, 1000",
        "slices, 4, 4",
        "OPEN_ORDERS, 4, 4",
    })
    void shouldReadAValueInTheUnitOfItsName(String name, String text, long value) {
        assertThat(unit(name).parse(name, text)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "quantityLots, 0.0001, a multiple of 0.001 BTC",
        "quantityLots, 1 ETH, an amount in BTC",
        "quantityLots, '1,000', an amount in BTC",
        "cooldownNs, 2 fortnights, a duration such as",
        "cooldownNs, 1M, a duration such as",
        "cooldownNs, 5%, a duration such as",
        "cooldownNs, 300000000000d, at most",
        "cooldownNs, 1.5, a multiple of 1 ns",
        "halfSpreadPpm, 1.5, a multiple of 1 ppm",
        "halfSpreadPpm, %, a ratio such as",
        "halfSpreadPpm, 5ms, a ratio such as",
        "buyBelowBp, 0.005 %, a multiple of 1 bp",
        "sizeUnits, 1e3, an amount in USDT",
        "slices, 4%, a whole number",
        "slices, '', a whole number",
        "slices, 99999999999999999999, at most",
    })
    void shouldNameTheValueAndTheRule(String name, String text, String rule) {
        assertThatThrownBy(() -> unit(name).parse(name, text))
                .hasMessageStartingWith(name + " must be " + rule)
                .hasMessageEndingWith("but is \"" + text + '"');
    }

    @Test
    void shouldNameTheBoundThatIsExceeded() {
        assertThatThrownBy(() -> Unit.PPM.parse("skew", "20%", 0, 100_000))
                .hasMessage("skew must be at most 100000 ppm, but is \"20%\"");
        assertThatThrownBy(() -> Unit.SECONDS.parse("expiry", "0", 1, 100))
                .hasMessage("expiry must be positive, but is \"0\"");
    }

    @Test
    void shouldWarnOnlyAboutADurationWithoutAUnit() {
        assertThat(Unit.MILLISECONDS.parse("wait", "500")).isEqualTo(500_000_000);
        assertThat(Unit.MILLISECONDS.warning("wait", "500").orElseThrow()).contains("read as 500 ms");
        assertThat(Unit.NANOSECONDS.warning("wait", "500").orElseThrow()).contains("read as 500 ns");
        assertThat(Unit.NANOSECONDS.warning("wait", "500ms")).isEmpty();
        assertThat(Unit.NANOSECONDS.warning("wait", "0")).isEmpty();
        assertThat(Unit.PPM.warning("skew", "500")).isEmpty();
    }

    @Test
    void shouldReadBackWhatItFormats() {
        final Random random = new Random(39);
        for (final String name : List.of("aLots", "aNs", "aBp", "aPpm", "aPpb", "aUnits", "aCount")) {
            for (int i = 0; i < 2_000; i++) {
                final long value = (random.nextLong(1L << 30) - 1_000) * Math.powExact(10L, random.nextInt(10));
                final String text = unit(name).format(value);
                assertThat(unit(name).parse(name, text)).as(text).isEqualTo(value);
                assertThat(unit(name).parse(name, unit(name).number(value))).isEqualTo(value);
                if (name.equals("aNs")) {
                    assertThat(Unit.MILLISECONDS.parse(name, text)).as(text).isEqualTo(value);
                }
            }
        }
    }
}
