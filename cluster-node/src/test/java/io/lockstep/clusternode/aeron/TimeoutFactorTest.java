package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import org.junit.jupiter.api.Test;

final class TimeoutFactorTest {
    private final TimeoutFactor factor = new TimeoutFactor(500_000_000, 8);
    private long nowNs;

    private int after(long millis, ElectionState state) {
        nowNs += millis * 1_000_000;
        return factor.update(nowNs, state);
    }

    private int calmFor(int seconds) {
        for (int i = 0; i < 100 * seconds; i++) {
            after(10, ElectionState.CLOSED);
        }
        return after(10, ElectionState.CLOSED);
    }

    @Test
    void shouldFollowDelaysAndReturnToTheSettings() {
        after(5_000, ElectionState.INIT);
        assertThat(after(5_000, ElectionState.CANVASS)).isOne();
        assertThat(after(500, ElectionState.CLOSED)).isEqualTo(4);
        assertThat(after(60_000, ElectionState.CLOSED)).isEqualTo(8);
        assertThat(calmFor(10)).isEqualTo(4);
        assertThat(calmFor(20)).isOne();
    }

    @Test
    void shouldDoubleFromTheSecondFailedRound() {
        calmFor(1);
        after(1, ElectionState.INIT);
        after(1, ElectionState.CANDIDATE_BALLOT);
        assertThat(after(1, ElectionState.CANVASS)).isOne();
        after(1, ElectionState.CANDIDATE_BALLOT);
        assertThat(after(1, ElectionState.CANVASS)).isEqualTo(2);
        after(1, ElectionState.FOLLOWER_CATCHUP);
        assertThat(after(1, ElectionState.INIT)).isEqualTo(4);
    }
}
