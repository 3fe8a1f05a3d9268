package io.lockstep.process.options;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClockWatchTest {
    @ParameterizedTest
    @ValueSource(longs = {401, -401, 3_600_000})
    void shouldRestartOnlyForALastingOffset(long offsetMs) {
        final ClockWatch watch = new ClockWatch();
        for (int round = 0; round < 2; round++) {
            assertThat(watch.mustRestart(400)).isFalse();
            for (int check = 1; check < ClockWatch.CHECKS; check++) {
                assertThat(watch.mustRestart(offsetMs)).isFalse();
            }
        }
        assertThat(watch.mustRestart(offsetMs)).isTrue();
    }
}
