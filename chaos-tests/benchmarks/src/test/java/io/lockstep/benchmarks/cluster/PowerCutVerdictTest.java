package io.lockstep.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.chaostests.chaos.PowerLoss.Loss;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PowerCutVerdictTest {
    private static final int ENOUGH = PowerCutVerdict.LEAST_ACKNOWLEDGED;

    private final PowerCutVerdict verdict = new PowerCutVerdict();

    @Test
    void whatReplicatedLosesIsMeasuredAndNotWrong() {
        assertThat(verdict.add(
                        "replicated.all.1",
                        false,
                        new Loss(ENOUGH, 5, 9, true, new IllegalStateException(), List.of())))
                .isTrue();
        assertThat(verdict.add("forced.all.1", true, new Loss(ENOUGH, 0, 0, true, null, List.of())))
                .isTrue();
        assertThat(verdict.exitCode()).isZero();
        assertThat(verdict.lines()).isEmpty();
    }

    @Test
    void forcedLosesNothing() {
        assertThat(verdict.add("forced.two.1", true, new Loss(ENOUGH, 1, 0.5, true, null, List.of())))
                .isFalse();
        assertThat(verdict.exitCode()).isEqualTo(1);
        assertThat(verdict.lines()).singleElement().asString().contains("forced.two.1", "1 acknowledged");
    }

    @Test
    void membersComeTogetherAgain() {
        assertThat(verdict.add("replicated.two.1", false, new Loss(ENOUGH, 0, 0, false, null, List.of())))
                .isFalse();
        assertThat(verdict.exitCode()).isEqualTo(1);
    }

    @Test
    void operatorsThatFailedWithoutALossAreWrong() {
        assertThat(verdict.add(
                        "forced.all.1", true, new Loss(ENOUGH, 0, 0, true, new AssertionError("why"), List.of())))
                .isFalse();
        assertThat(verdict.exitCode()).isEqualTo(1);
        assertThat(verdict.lines()).singleElement().asString().contains("why");
    }

    @Test
    void nothingLostOfNothingIsNoMeasurement() {
        assertThat(verdict.add("forced.all.1", true, new Loss(3, 0, 0, true, null, List.of())))
                .isFalse();
        assertThat(verdict.exitCode()).isEqualTo(2);
        assertThat(verdict.lines()).singleElement().asString().contains("3 commands");
    }

    @Test
    void shouldFailWhenTheRecoveryWasUnsafe() {
        final PowerCutVerdict unsafe = new PowerCutVerdict();
        assertThat(unsafe.add("replicated.all.1", false, new Loss(ENOUGH, 1, 0.1, true, null, List.of("id reused"))))
                .isFalse();
        assertThat(unsafe.exitCode()).isOne();
    }
}
