package io.lockstep.clusternode.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.status.ClockOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeaderClockWatchTest {
    private static final ClockOffset AHEAD = new ClockOffset(10_000, 10_005);

    @Test
    void shouldYieldOnlyToAMajorityThatAgrees() {
        assertThat(LeaderClockWatch.agreedClock(List.of(AHEAD, new ClockOffset(10_100, 10_110)), 3))
                .contains(AHEAD);
        assertThat(LeaderClockWatch.agreedClock(List.of(AHEAD), 3)).isEmpty();
        assertThat(LeaderClockWatch.agreedClock(List.of(AHEAD, AHEAD), 5)).isEmpty();
        assertThat(LeaderClockWatch.agreedClock(List.of(AHEAD, new ClockOffset(-900, -890)), 3))
                .isEmpty();
    }
}
