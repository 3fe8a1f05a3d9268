package io.lockstep.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class InstantFormatterTest {
    private final InstantFormatter formatter = new InstantFormatter();

    @Test
    void shouldFormatExtremeTimes() {
        for (final Instant time :
                List.of(Instant.EPOCH, Instant.ofEpochSecond(0, 1), Instant.MAX, Instant.MIN, Instant.EPOCH)) {
            assertThat(formatter.format(time)).isEqualTo(time.toString());
        }
    }

    @Test
    void shouldAgreeWithTheJdkAtEveryPrecision() {
        final SplittableRandom random = new SplittableRandom(1);
        final long midnight = Instant.parse("2026-01-01T00:00:00Z").getEpochSecond();
        for (int i = 0; i < 10_000; i++) {
            final int unit = Math.powExact(10, random.nextInt(10));
            final int nanos = random.nextInt(Math.powExact(10, random.nextInt(10))) / unit * unit;
            final Instant time = Instant.ofEpochSecond(midnight - random.nextInt(2), nanos);
            assertThat(formatter.format(time)).isEqualTo(time.toString());
        }
    }
}
