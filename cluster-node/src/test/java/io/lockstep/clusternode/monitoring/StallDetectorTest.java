package io.lockstep.clusternode.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class StallDetectorTest {
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private long nowNs = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(1);
    private final StallDetector standstill = new StallDetector(nowNs);

    private long after(long ns, long reached, boolean isBehind) {
        nowNs += ns;
        return standstill.lastsNs(nowNs, reached, isBehind);
    }

    @Test
    void shouldCountWhileThereIsWorkAndNothingMoves() {
        assertThat(after(TURN_NS, 160, true)).isZero();
        assertThat(after(TURN_NS, 160, true)).isEqualTo(TURN_NS);
        assertThat(after(TURN_NS, 160, true)).isEqualTo(2 * TURN_NS);
        assertThat(after(TURN_NS, 192, true)).isZero();
        assertThat(after(TURN_NS, 192, true)).isEqualTo(TURN_NS);
        assertThat(after(TURN_NS, 192, false)).isZero();
    }

    /** The process stood still just when its engine was behind: it has had no time to go on. */
    @Test
    void shouldNotCountAPauseOfTheWholeProcess() {
        after(TURN_NS, 160, true);
        assertThat(after(TimeUnit.SECONDS.toNanos(15), 160, true)).isLessThanOrEqualTo(TimeUnit.SECONDS.toNanos(1));
    }
}
