package io.lockstep.statemachine.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class HashGuardTest {
    private static final long STARTED_NS = 1_000;
    private static final long LIVE_NS = 2_000;
    private static final long EARLIER_NS = 500;

    private final HashGuard guard = new HashGuard(0, STARTED_NS);

    @Test
    void shouldAgreeWithEqualReports() {
        guard.onCheckpoint(100, LIVE_NS, 7);
        guard.onReport(0, 100, 7);
        guard.onReport(1, 100, 7);
        assertThat(guard.agreed()).isEqualTo(2);
        assertThat(guard.contradicted()).isZero();
    }

    @Test
    void shouldCountTheMembersThatContradictAReader() {
        final HashGuard reader = new HashGuard(-1);
        reader.onCheckpoint(100, LIVE_NS, 7);
        reader.onReport(1, 100, 8);
        reader.onReport(1, 100, 8);
        assertThat(reader.isContradictedBy(2)).isFalse();
        reader.onReport(2, 100, 8);
        assertThat(reader.isContradictedBy(2)).isTrue();
    }

    @Test
    void shouldStopWhenTwoOthersAgreeOnAnotherHash() {
        guard.onCheckpoint(100, LIVE_NS, 7);
        guard.onReport(1, 100, 8);
        assertThat(guard.contradicted()).isEqualTo(1);
        assertThatThrownBy(() -> guard.onReport(2, 100, 8))
                .isInstanceOf(DivergenceException.class)
                .hasMessageContaining("members 1 and 2")
                .hasMessageContaining("Only this member differs")
                .hasMessageContaining("position 100");
    }

    @Test
    void shouldNotStopForOneOddOther() {
        guard.onCheckpoint(100, LIVE_NS, 7);
        guard.onReport(1, 100, 8);
        guard.onReport(1, 100, 8);
        guard.onReport(2, 100, 7);
        assertThat(guard.agreed()).isEqualTo(1);
    }

    /** All members come to another hash than before: none of them is odd, whichever report comes first. */
    @Test
    void shouldNameTheBuildWhenItsOwnPastAndOthersSayOtherwise() {
        guard.onCheckpoint(100, EARLIER_NS, 7);
        guard.onReport(1, 100, 9);
        guard.onReport(2, 100, 9);
        assertThatThrownBy(() -> guard.onReport(0, 100, 9))
                .isInstanceOf(DivergenceException.class)
                .hasMessageContaining("member 0 reported state hash 0000000000000009 at position 100")
                .hasMessageContaining("Start the previous build again");
    }

    /** A cell of one, or one whose other reports were lost. */
    @Test
    void shouldStopAtTheNextCheckpointWhenOnlyItsOwnPastSaysOtherwise() {
        guard.onCheckpoint(100, EARLIER_NS, 7);
        guard.onReport(0, 100, 9);
        assertThatThrownBy(() -> guard.onCheckpoint(200, EARLIER_NS, 8))
                .isInstanceOf(DivergenceException.class)
                .hasMessageContaining("Start the previous build again");
    }

    @Test
    void shouldStopAtTheNextCheckpointWhenTwoOthersSayOtherwiseAndItsOwnReportWasLost() {
        guard.onCheckpoint(100, EARLIER_NS, 7);
        guard.onReport(1, 100, 9);
        guard.onReport(2, 100, 9);
        assertThatThrownBy(() -> guard.onCheckpoint(200, EARLIER_NS, 8))
                .hasMessageContaining("Only this member differs");
    }

    /** It had bad memory, was stopped, and is whole again: what it reported then stays in the log, and must not stop it for ever. */
    @Test
    void shouldForgiveItsOwnPastWhereTheOthersAgree() {
        guard.onCheckpoint(100, EARLIER_NS, 7);
        guard.onReport(0, 100, 9);
        guard.onReport(1, 100, 7);
        guard.onReport(2, 100, 7);
        guard.onCheckpoint(200, EARLIER_NS, 8);
        guard.onReport(1, 200, 8);
        guard.onReport(0, 200, 9);
        guard.onCheckpoint(300, EARLIER_NS, 9);
        assertThat(guard.contradicted()).isEqualTo(2);
    }

    @Test
    void shouldIgnoreWhatIsTooOldToCompare() {
        for (int i = 1; i <= HashGuard.REMEMBERED + 1; i++) {
            guard.onCheckpoint(i * 100L, LIVE_NS, i);
        }
        guard.onReport(1, 100, 99);
        guard.onReport(2, 100, 99);
        guard.onReport(1, 0, 99);
        assertThat(guard.contradicted()).isZero();
    }
}
