package io.lockstep.chaostests.chaos.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberRecoveryTest {
    @Test
    void shouldRunOnlyACompleteCommand() {
        assertThat(MemberRecovery.remedyIn("0-0.rec is damaged. See the runbook on lockstep replace"))
                .isEmpty();
        assertThat(MemberRecovery.remedyIn("run lockstep replace --id 2: see the runbook\nthe member stopped"))
                .contains(new MemberRecovery.Remedy(2, List.of()));
        assertThat(MemberRecovery.remedyIn("run lockstep replace --id 1 --fetch"))
                .contains(new MemberRecovery.Remedy(1, List.of("--fetch")));
    }
}
