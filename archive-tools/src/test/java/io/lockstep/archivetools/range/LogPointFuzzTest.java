package io.lockstep.archivetools.range;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.archivetools.log.LogTypes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any text for a place in a log and for the type of a message: it is understood, or said to be wrong. */
final class LogPointFuzzTest {
    private static final LogTypes TYPES = new LogTypes();

    static Stream<byte[]> texts() {
        return Stream.of(
                        "344000",
                        "2026-11-21",
                        "2026-11-21T07:35:12.5+09:00",
                        "07:35",
                        "best-quote",
                        "2026-11-21 24:00")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void shouldUnderstandOrRefuse(byte[] input) {
        final String text = new String(input, StandardCharsets.UTF_8);
        try {
            switch (LogPointParser.parse(text)) {
                case LogPoint.Ago ago -> assertThat(ago.time()).isGreaterThanOrEqualTo(Duration.ZERO);
                case LogPoint.Position point -> assertThat(point.position()).isNotNegative();
                case LogPoint.Time time -> {
                    assertThat(time.length()).isPositive();
                    assertThat(time.begin(LocalDate.EPOCH)).isNotNull();
                }
            }
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining(text);
        }
        try {
            assertThat(TYPES.names()).contains(TYPES.find(text));
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("unknown type ");
        }
    }
}
