package io.lockstep.connect.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any record is an intent or a dead letter. */
final class IntentFuzzTest {
    static Stream<byte[]> intents() {
        return Stream.of(IntentTest.PLACE.getBytes(UTF_8));
    }

    @MethodSource("intents")
    @FuzzTest
    void shouldParseOrReject(byte[] json) {
        IntentTest.assertParsedOrRejected(json);
    }
}
