package io.lockstep.codecs.venue;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any text is either no name, or a name that survives printing. */
final class InstrumentNameFuzzTest {
    static Stream<byte[]> names() {
        return Stream.of("okx:BTC/USDT:USDT", "BTC-USDT-SWAP.okx", "1000SHIBUSDT_240628.usdm")
                .map(name -> name.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("names")
    @FuzzTest
    void shouldParseWhatItPrints(byte[] input) {
        final InstrumentName name = InstrumentName.tryParse(new String(input, StandardCharsets.UTF_8));
        if (name != null) {
            assertThat(InstrumentName.parse(name.toString())).isEqualTo(name);
            assertThat(name.symbol()).startsWith(name.baseAsset() + name.quoteAsset());
            assertThat(Coin.of(name.baseAsset()).multiple()).isPositive();
        }
    }
}
