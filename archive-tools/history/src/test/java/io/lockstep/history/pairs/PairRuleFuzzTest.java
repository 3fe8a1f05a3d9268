package io.lockstep.history.pairs;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any text gives a message, or a rule that its own text reproduces. */
final class PairRuleFuzzTest {
    static Stream<byte[]> inputs() {
        return Stream.of(
                        "spot USDT; top 4 by volume 7d; age >= 10d",
                        "perpetual BTC\nexclude .*UP/.*,X{1,2}/BTC\nevery 1h")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("inputs")
    @FuzzTest
    void shouldParseOrReject(byte[] input) throws IOException {
        PairRuleTest.check(new String(input, StandardCharsets.UTF_8));
    }
}
