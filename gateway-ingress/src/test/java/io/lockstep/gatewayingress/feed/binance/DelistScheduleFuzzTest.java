package io.lockstep.gatewayingress.feed.binance;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.gatewayingress.feed.protocol.FeedLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Any body gives plausible times or a named error. */
final class DelistScheduleFuzzTest {
    private static final String BODY =
            "[{\"delistTime\":9,\"symbols\":[\"A\",\"B\"],\"new\":{}},{\"symbols\":[\"B\"],\"delistTime\":7}]";

    static Stream<byte[]> bodies() {
        return Stream.of(BODY, "[]", "{\"code\":-2014}").map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("bodies")
    @FuzzTest
    void shouldNameWhatIsWrong(byte[] body) {
        try {
            assertThat(DelistSchedule.parse(body).values())
                    .allMatch(timeMs -> timeMs > 0 && timeMs <= FeedLimits.TIME_MS);
        } catch (IOException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    @Test
    void shouldTakeTheEarliestTimeAndSurviveDamage() throws IOException {
        final byte[] body = BODY.getBytes(StandardCharsets.UTF_8);
        assertThat(DelistSchedule.parse(body)).isEqualTo(Map.of("A", 9L, "B", 7L));

        final Random random = new Random(94);
        for (int i = 0; i < 1_000; i++) {
            final byte[] damaged = body.clone();
            damaged[random.nextInt(body.length)] = body[random.nextInt(body.length)];
            shouldNameWhatIsWrong(damaged);
        }
    }
}
