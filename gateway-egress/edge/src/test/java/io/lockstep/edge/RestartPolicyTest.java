package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.events.Cursor;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.statemachine.wire.DivergenceException;
import io.lockstep.strategies.MissingStrategyError;
import org.junit.jupiter.api.Test;

final class RestartPolicyTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final RestartPolicy policy = new RestartPolicy(0);

    @Test
    void shouldBackOffWhileAJarCannotBeFetchedAndStartOverAfterALongRun() {
        final Throwable failure = new MissingStrategyError("no member responds");
        long nowNs = 0;
        for (final int seconds : new int[] {5, 10, 20, 40, 80, 160, 320, 600, 600}) {
            nowNs += seconds * SECOND_NS;
            assertThat(policy.isDue(failure, nowNs - 1)).isFalse();
            assertThat(policy.isDue(failure, nowNs)).isTrue();
            policy.onRestart(nowNs);
        }

        policy.onRestart(nowNs + 3_600 * SECOND_NS);
        assertThat(policy.isDue(failure, nowNs + 3_605 * SECOND_NS)).isTrue();
    }

    @Test
    void shouldRestartAtOnceAfterARestore() {
        assertThat(policy.isDue(EventStreamException.cursorNotInLog(Cursor.endOf(64)), 0))
                .isTrue();
    }

    @Test
    void shouldLeaveAHealthyOrDivergedEdgeAlone() {
        assertThat(policy.isDue(null, 3_600 * SECOND_NS)).isFalse();
        assertThat(policy.isDue(new DivergenceException("hashes differ"), 3_600 * SECOND_NS))
                .isFalse();
    }
}
