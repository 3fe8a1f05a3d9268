package io.lockstep.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.ShardName;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The instruments of a bot that the log already has, in a cell with three exchanges. */
final class BotSpecTest {
    private static final List<String> CELL = words("BTCUSDT.spot BTC-USDT.okx BTCUSDT.bybit BTCUSDT.usdm BTCUSDT.linear"
            + " ETHUSDT.spot ETHUSDT.bybit ETHUSDT.usdm ETHUSDT.linear");

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    private static List<String> select(String symbols, List<String> traded) throws BotException {
        return new BotSpec(
                        "bot",
                        words(symbols),
                        "bot.py:3",
                        "",
                        "",
                        List.of(),
                        List.of(),
                        Set.of(),
                        0,
                        false,
                        BotSpec.Freqtrade.NONE,
                        "",
                        0)
                .select(CELL, ShardName::instrument, traded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BTCUSDT                     | BTCUSDT.spot   | BTCUSDT.spot
            BTCUSDT                     | BTC-USDT.okx   | BTC-USDT.okx
            BTCUSDT.spot                | BTCUSDT.bybit  | BTCUSDT.bybit
            BTCUSDT.usdm                | BTCUSDT.linear | BTCUSDT.linear
            BTC/USDT:USDT               | BTCUSDT.usdm   | BTCUSDT.usdm
            ETHUSDT BTCUSDT             | BTCUSDT.bybit  | ETHUSDT.bybit BTCUSDT.bybit
            BTCUSDT                     | BTCUSDT.linear | BTCUSDT.bybit
            okx:BTCUSDT                 | BTCUSDT.spot   | BTC-USDT.okx
            BTCUSDT.usdm BTCUSDT.linear | BTCUSDT.usdm   | BTCUSDT.usdm BTCUSDT.linear
            BTCUSDT ETHUSDT.linear      | BTCUSDT.spot   | BTCUSDT.spot ETHUSDT.linear
            """)
    void shouldKeepTheExchangeUnlessASymbolNamesAnother(String symbols, String traded, String expected)
            throws BotException {
        assertThat(select(symbols, words(traded))).isEqualTo(words(expected));
        assertThat(select(symbols, words(expected))).as("after a restart").isEqualTo(words(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BTCUSDT                 | ''           | ambiguous symbol BTCUSDT
            BTCUSDT bybit:BTCUSDT   | BTCUSDT.spot | ambiguous symbol BTCUSDT
            BTCUSDT binance:BTCUSDT | BTC-USDT.okx | names BTCUSDT.spot twice
            """)
    void shouldRejectASymbolThatCouldMeanTwoInstruments(String symbols, String traded, String message) {
        assertThatThrownBy(() -> select(symbols, words(traded))).hasMessageContaining(message);
    }
}
