package io.lockstep.gatewayegress.risk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class MissedDeadlinesTest {
    private final MissedDeadlines missed = new MissedDeadlines();

    private void miss(long... seconds) {
        for (final long second : seconds) {
            missed.onOrder(TimeUnit.SECONDS.toNanos(second), true);
        }
    }

    private String problemAt(long second) {
        return missed.problem(TimeUnit.SECONDS.toNanos(second));
    }

    @Test
    void shouldIgnoreABacklogAndRareMisses() {
        miss(1, 1, 1, 2);
        assertThat(problemAt(10)).isEmpty();

        miss(100, 200, 300);
        assertThat(problemAt(300)).isEmpty();
    }

    @Test
    void shouldReportRepeatedMissesUntilAnOrderIsInTimeOrAMinuteHasPassed() {
        miss(1, 3, 6);
        assertThat(problemAt(66)).contains("keep missing their deadline");
        assertThat(problemAt(67)).isEmpty();

        missed.onOrder(TimeUnit.SECONDS.toNanos(7), false);
        assertThat(problemAt(7)).isEmpty();
    }
}
