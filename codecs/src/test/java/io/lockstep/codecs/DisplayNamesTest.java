package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DisplayNamesTest {
    private static final DisplayNames NAMES = DisplayNames.of(List.of(
            DisplayNames.Market.of(0, "BTCUSDT.spot#0"),
            DisplayNames.Market.of(1, "BTCUSDT.usdm#1"),
            DisplayNames.Market.of(2, "ETHUSDT.usdm#1"),
            DisplayNames.Market.of(3, "ETHUSDT.usdm#2"),
            DisplayNames.Market.of(4, "SOLUSDT.usdm.short#2")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            filled on BTCUSDT.spot#0.            | filled on BTC/USDT at Binance.
            shard 1 is stale                     | BTC/USDT perpetual at Binance is stale
            ETHUSDT.usdm#2 is halted             | ETH/USDT perpetual at Binance (account 2) is halted
            no prices for ETHUSDT.usdm           | no prices for ETH/USDT perpetual at Binance
            SOLUSDT.usdm.short#2                 | SOL/USDT perpetual at Binance (short side)
            Account 0 has no gateway             | The Binance spot account has no gateway
            halted account 2                     | halted the Binance futures account 2
            lockstep resume --account 0          | lockstep resume --account binance-spot
            add --shard BTCUSDT.spot#0.          | add --shard binance:BTCUSDT.spot.
            add --shard ETHUSDT.usdm#2           | add --shard binance:ETHUSDT.perp#2
            everything: DAILY_LOSS_UNITS         | everything: daily-loss
            everything: GROSS_EXPOSURE_UNITS     | everything: max-exposure
            BTCUSDT.spot#0: GROSS_EXPOSURE_UNITS | BTC/USDT at Binance: max-position-notional
            """)
    void shouldNameThingsForPeople(String identifiers, String names) {
        assertThat(NAMES.in(identifiers)).isEqualTo(names);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run lockstep resume --account 2",
                "add --shard=BTCUSDT.spot#0",
                "{\"shard\":\"BTCUSDT.spot#0\"}",
                "see data/BTCUSDT.spot and lockstep.conf",
                "shard 12 and account 7 are unknown",
                "NO_GATEWAY costs $1"
            })
    void shouldKeepCommandsFilesAndUnknownIdentifiers(String text) {
        assertThat(NAMES.in(text)).isEqualTo(text);
    }

    @Test
    void shouldParseEveryLimitByItsNameAndItsConstant() {
        assertThat(LimitNames.ALL.values()).doesNotHaveDuplicates();
        LimitNames.ALL.forEach((constant, name) -> {
            assertThat(LimitNames.parse(name)).contains(constant);
            assertThat(LimitNames.parse(constant)).contains(constant);
        });
        assertThat(LimitNames.parse("max-position-notional")).contains("GROSS_EXPOSURE_UNITS");
        assertThat(LimitNames.parse("")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0.52198438, USDT, 0.52",
        "-1234.565, USDC, -1234.57",
        "0.00123456, USDT, 0.0012",
        "0.00000000, USDT, 0",
        "0.00123400, BTC, 0.001234"
    })
    void shouldRoundOnlyCashAndNeverToZero(BigDecimal amount, String asset, String shown) {
        assertThat(DisplayAmounts.of(amount, asset)).isEqualTo(shown);
    }
}
