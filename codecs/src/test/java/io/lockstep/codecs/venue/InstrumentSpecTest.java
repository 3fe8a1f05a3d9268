package io.lockstep.codecs.venue;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Venue;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InstrumentSpecTest {
    @ParameterizedTest
    @CsvSource({
        "SHIB, SHIB, 1",
        "1000SHIB, SHIB, 1000",
        "SHIB1000, SHIB, 1000",
        "1MBABYDOGE, BABYDOGE, 1000000",
        "1000000MOG, MOG, 1000000",
        "1000X, X, 1000",
        "1INCH, 1INCH, 1",
        "1MIL, 1MIL, 1",
        "C98, C98, 1",
        "SPX6900, SPX6900, 1",
        "1000, 1000, 1"
    })
    void shouldFindTheCoinOfAListedAsset(String asset, String coin, String coins) {
        final var spec = InstrumentSpec.of(Venue.BINANCE_USDM, asset + "USDT", asset, "USDT", "USDT", 100_000_000, 0);
        assertThat(spec.coin()).isEqualTo(coin);
        assertThat(spec.coinsPerContract()).isEqualByComparingTo(coins);
    }

    @ParameterizedTest
    @CsvSource({
        "BTC, 40 BTC, ''",
        "contracts of 0.01 BTC, 0.4 BTC, ' (40 contracts)'",
        "1000SHIB, 40000 SHIB, ' (40 x 1000SHIB)'"
    })
    void shouldShowAndAcceptCoins(String label, String coins, String own) {
        final QuantityUnit unit = QuantityUnit.ofLabel(label);
        assertThat(unit.label()).isEqualTo(label);
        assertThat(unit.text(BigDecimal.valueOf(40))).isEqualTo(coins + own);
        assertThat(Unit.amount(-2, label).parse("quantity", coins)).isEqualTo(4000);
        assertThat(Unit.amount(-2, label).parse("quantity", "40")).isEqualTo(4000);
    }

    @Test
    void shouldConvertContracts() {
        final var linear = InstrumentSpec.of(Venue.OKX_SWAP, "BTC-USDT-SWAP", "BTC", "USDT", "USDT", 1_000_000, 0);
        assertThat(linear.amount(BigDecimal.valueOf(-40))).isEqualByComparingTo("-0.4");
        assertThat(linear.amountAsset()).isEqualTo("BTC");
        final var inverse = InstrumentSpec.of(Venue.OKX_SWAP, "BTC-USD-SWAP", "BTC", "USD", "BTC", 10_000_000_000L, 0);
        assertThat(inverse.amount(BigDecimal.TWO)).isEqualByComparingTo("200");
        assertThat(inverse.amountAsset()).isEqualTo("USD");
    }
}
