package io.lockstep.gatewayegress.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WhileConnectedTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private boolean isConnected;
    private final Election election = new WhileConnected(Election.ALWAYS, () -> isConnected);

    private void poll(long seconds, boolean connected) {
        isConnected = connected;
        election.poll(seconds * SECOND_NS, connected);
    }

    @Test
    void shouldRequestALeaseOnlyWithAConnectionAndKeepItThroughAShortOutage() {
        poll(1, false);
        assertThat(election.mayAsk()).isFalse();
        poll(2, true);
        assertThat(election.mayAsk()).isTrue();
        poll(12, false);
        assertThat(election.mayAsk()).isFalse();
        assertThat(election.mustYield()).isFalse();
        poll(13, false);
        assertThat(election.mustYield()).isTrue();
    }
}
