package io.lockstep.clusternode.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class HeartbeatTimerTest {
    private static final long NEVER = Long.MAX_VALUE;

    private final HeartbeatTimer heartbeat = new HeartbeatTimer();

    private static long ms(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void shouldWaitForTheFirstClient() {
        assertThat(heartbeat.plan(0, 0)).isEqualTo(HeartbeatTimer.NO_CHANGE);
        heartbeat.begin();
        assertThat(heartbeat.plan(0, NEVER)).isEqualTo(ms(100));
    }

    @Test
    void shouldFireWhenTheEngineHasSomethingToDo() {
        heartbeat.begin();
        assertThat(heartbeat.plan(0, ms(37))).isEqualTo(ms(37));
        heartbeat.fired();
        assertThat(heartbeat.plan(ms(37), ms(38)))
                .as("not at once: inputs may come")
                .isEqualTo(ms(57));
    }

    /** Each change is a message to the consensus module. */
    @Test
    void shouldChangeTheTimerOnlyWhereItComesTooLate() {
        heartbeat.begin();
        heartbeat.plan(0, NEVER);
        assertThat(heartbeat.plan(ms(10), NEVER)).isEqualTo(HeartbeatTimer.NO_CHANGE);
        assertThat(heartbeat.plan(ms(11), ms(50))).isEqualTo(ms(50));
        assertThat(heartbeat.plan(ms(12), ms(50))).isEqualTo(HeartbeatTimer.NO_CHANGE);
        assertThat(heartbeat.plan(ms(13), ms(90))).isEqualTo(HeartbeatTimer.NO_CHANGE);
    }
}
