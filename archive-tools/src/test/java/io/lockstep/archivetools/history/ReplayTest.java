package io.lockstep.archivetools.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReplayTest {
    private static final long SESSION = 33;

    private final Replay replay = new Replay((_, _, _, _) -> {}, (_, _, _) -> {});

    @Test
    void shouldSkipARepeatedSessionCloseAsTheMembersDo() {
        replay.onSessionOpened(32, 1, SESSION, new byte[0]);
        replay.onSessionClosed(64, 2, SESSION);
        replay.onSessionClosed(96, 3, SESSION);

        assertThat(replay.host().inputCount()).isEqualTo(2);
        assertThat(replay.host().state().clock().nowNs()).isEqualTo(2);
    }

    @Test
    void shouldCloseASessionThatWasOpenedBeforeTheSnapshot() {
        replay.restoreSession(SESSION);
        replay.onSessionClosed(32, 1, SESSION);

        assertThat(replay.host().inputCount()).isEqualTo(1);
    }
}
