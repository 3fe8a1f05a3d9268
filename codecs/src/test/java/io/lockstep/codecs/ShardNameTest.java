package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShardNameTest {
    private static final List<String> SHARDS =
            List.of("BTCUSDT.usdm#1", "BTC-USDT-SWAP.okx#3", "ETHUSDT.linear.long#5", "ETHUSDT.linear.short#5");

    @ParameterizedTest
    @CsvSource({
        "btcusdt.usdm, BTCUSDT.usdm#1",
        "okx:BTC/USDT:USDT, BTC-USDT-SWAP.okx#3",
        "BTC-USDT-SWAP, BTC-USDT-SWAP.okx#3",
        "BTCUSDT#3, BTC-USDT-SWAP.okx#3",
        "BTCUSDT, BTCUSDT.usdm#1 BTC-USDT-SWAP.okx#3",
        "bybit:ETHUSDT.short, ETHUSDT.linear.short#5",
        "BTCUSDT.usdm#3, ''",
        "BTCUSDT.spot, ''",
        "bybit:BTCUSDT, ''",
        "'#1', ''"
    })
    void shouldSelectTheShardsThatANameCanMean(String typed, String expected) {
        assertThat(String.join(" ", ShardName.select(typed, SHARDS, name -> name)))
                .isEqualTo(expected);
    }
}
