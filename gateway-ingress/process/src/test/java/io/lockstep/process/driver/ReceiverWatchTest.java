package io.lockstep.process.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ReceiverWatchTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void shouldExceedAeronsTimeoutAtEachCheckOnlyWhileAReceiverIsSilent() {
        final ReceiverWatch watch = new ReceiverWatch();
        watch.onStatus(1, 0);
        watch.onStatus(2, 0);
        assertThat(watch.resolutionTimeNs(SECOND, 2)).isEqualTo(SECOND);

        watch.onStatus(1, 2 * SECOND);
        final long first = watch.resolutionTimeNs(2 * SECOND, 2);
        assertThat(first).isGreaterThan(5 * SECOND);
        assertThat(watch.resolutionTimeNs(3 * SECOND, 2)).isGreaterThan(first + 5 * SECOND);

        watch.onStatus(1, 4 * SECOND);
        watch.onStatus(3, 4 * SECOND);
        assertThat(watch.resolutionTimeNs(4 * SECOND, 2)).isEqualTo(4 * SECOND);
    }
}
