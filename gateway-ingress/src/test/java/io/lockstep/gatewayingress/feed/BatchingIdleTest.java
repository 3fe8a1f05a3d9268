package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BatchingIdleTest {
    private static final long TENTH_NS = 100_000_000;

    /** The work counts that reach the quiet strategy, which sleeps until the next update only if it gets 0. */
    private final List<Integer> counts = new ArrayList<>();

    private final IdleStrategy quiet = new IdleStrategy() {
        @Override
        public void idle(int workCount) {
            counts.add(workCount);
        }

        @Override
        public void idle() {}

        @Override
        public void reset() {}
    };

    @ParameterizedTest
    @CsvSource({"1000, 0, 0", "1000, 199, 0", "1000, 200, 1", "0, 5000, 0"})
    void shouldBatchOnlyWhileBusy(long intervalNs, long inputs, int expected) {
        final BatchingIdle idle = new BatchingIdle(quiet, intervalNs);
        idle.sample(TENTH_NS, 0);
        idle.sample(2 * TENTH_NS, inputs);
        idle.idle(0);
        idle.sample(3 * TENTH_NS, inputs);
        idle.idle(0);
        assertThat(counts).containsExactly(expected, 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "500us, 500000", "20ms, 20000000"})
    void shouldReadTheInterval(String text, long ns) {
        assertThat(FeedConfig.load(null, List.of("batch-interval=" + text)).batchIntervalNs())
                .isEqualTo(ns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1ms", "1s", "soon", ""})
    void shouldNameAnInvalidInterval(String text) {
        assertThatThrownBy(() -> FeedConfig.load(null, List.of("batch-interval=" + text)))
                .hasMessageContaining("batch-interval");
    }
}
