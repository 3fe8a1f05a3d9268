package io.lockstep.cell.deploy.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PairTest {
    @Test
    void shouldReadEverySpelling() {
        final Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            final Pair pair = new Pair(
                    List.of("", "okx", "bybit").get(random.nextInt(3)),
                    Long.toString(random.nextLong(1L << 40), 36).toUpperCase(Locale.ROOT),
                    List.of("USDT", "USDC", "EUR", "BTC").get(random.nextInt(4)),
                    random.nextBoolean());
            final List<String> endings =
                    pair.isPerpetual() ? List.of(":" + pair.quote(), "-SWAP", ".usdm") : List.of("", " ", ".spot");
            final String text = (pair.exchange().isEmpty() ? "" : pair.exchange() + ":")
                    + pair.base()
                    + List.of("", "/", "-").get(random.nextInt(3))
                    + pair.quote()
                    + endings.get(random.nextInt(3));
            assertThat(Pair.parse(text.toLowerCase(Locale.ROOT), Pair.quoteOf(text)))
                    .as(text)
                    .isEqualTo(pair);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "USDT", "ETH/BTC", ".*/USDT", "BTC/USDT:BTC"})
    void shouldRejectAnythingElse(String text) {
        assertThatThrownBy(() -> Pair.parse(text, "USDT")).hasMessageContaining("must be quoted in USDT");
    }
}
