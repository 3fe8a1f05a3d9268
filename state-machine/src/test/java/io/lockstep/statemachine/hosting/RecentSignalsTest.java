package io.lockstep.statemachine.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RecentSignalsTest {
    @Test
    void shouldExplainALaterOrderBySignalsButNotByNotes() {
        final RecentSignals signals = new RecentSignals();
        signals.add(0, 0, 1_000, "breakout", 0, null, 0);
        signals.addNote(0, 0, 1_000, "signal not traded");

        assertThat(signals.of(0, 0, 1_000)).extracting(Signal::name).containsExactly("breakout", "signal not traded");
        assertThat(signals.of(0, 0, 1_001)).extracting(Signal::name).containsExactly("breakout");
        assertThat(signals.of(0, 0, 1_001 + RecentSignals.VALID_NS)).isEmpty();
    }
}
