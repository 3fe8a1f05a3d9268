package io.lockstep.gatewayingress.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordedSymbolsTest {
    private static List<InstrumentKey> parse(String source, String name) {
        return RecordConfig.load(null, List.of("source=" + source, "symbols=[\"" + name + "\"]"))
                .symbols();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            binance     | spot:ethbrl         | BINANCE_SPOT ETHBRL
            binance     | usdm:BTCUSDT_240628 | BINANCE_USDM BTCUSDT_240628
            okx         | BTCUSDT             | OKX_SPOT BTC-USDT, OKX_SWAP BTC-USDT-SWAP
            okx         | BTC-USD-240628      | OKX_FUTURES BTC-USD-240628
            okx, bybit  | BTC/USDT:USDT       | OKX_SWAP BTC-USDT-SWAP, BYBIT_LINEAR BTCUSDT
            okx,bybit   | bybit:BTCUSDT.spot  | BYBIT_SPOT BTCUSDT
            """)
    void shouldSpellANameForEachMarket(String source, String name, String expected) {
        assertThat(parse(source, name))
                .map(key -> key.venue() + " " + key.symbol())
                .containsExactly(expected.split(", "));
    }

    @ParameterizedTest
    @CsvSource({
        "binance, okx:BTCUSDT, --source",
        "okx, ETHBRL, BTC/USDT",
        "'okx,okx', BTCUSDT, once",
        "'okx,', BTCUSDT, bybit:URL"
    })
    void shouldNameTheRemedy(String source, String name, String remedy) {
        assertThatThrownBy(() -> parse(source, name)).hasMessageContaining(remedy);
    }

    @Test
    void shouldFindEveryAcceptedInstrumentInItsFileName() {
        final List<String> parts =
                List.of("BTC", "USDT", "usdt", "/", ":", "-", "_", "-SWAP", "240628", "okx:", "spot:", ".spot", "..");
        final Random random = new Random(94);
        for (int i = 0; i < 5_000; i++) {
            final String text = random.ints(1 + random.nextInt(5), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            try {
                assertThat(RecordedSymbols.parse(List.of(text), VenueRegistry.EXCHANGES))
                        .isNotEmpty()
                        .allSatisfy(key -> {
                            final String file = RecordConfig.writer(VenueRegistry.exchange(key.venue()))
                                    .orElseThrow()
                                    .framesFile(key.venue(), key.symbol(), "20260101");
                            assertThat(RecordingName.of(Path.of(file)))
                                    .isEqualTo(new RecordingName(key.venue(), key.symbol(), 1));
                        });
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContaining("symbol");
            }
        }
    }
}
