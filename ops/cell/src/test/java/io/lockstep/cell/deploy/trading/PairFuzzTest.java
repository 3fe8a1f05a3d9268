package io.lockstep.cell.deploy.trading;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

final class PairFuzzTest {
    @FuzzTest
    void shouldReadOrReject(byte[] bytes) {
        final String text = new String(bytes, StandardCharsets.UTF_8);
        final Pair pair;
        try {
            pair = Pair.parse(text, Pair.quoteOf(text));
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining(text);
            return;
        }
        assertThat(Pair.parse(pair.toString(), pair.quote())).isEqualTo(pair);
    }
}
