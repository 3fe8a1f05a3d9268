package io.lockstep.statemachine.engine.hedge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.venue.Coin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoinMultiplesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"BTC", "1000SHIB", "SHIB1000", "1000000MOG", "1MBABYDOGE", "1INCH", "1MIL", "100X", "C98", "1000"
            })
    void shouldAgreeWithTheTools(String asset) {
        assertThat(new Coin(CoinMultiples.coin(asset), CoinMultiples.multiple(asset)))
                .isEqualTo(Coin.of(asset));
    }
}
