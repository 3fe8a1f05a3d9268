package io.lockstep.benchmarks.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.audit.Failover;
import io.lockstep.cell.audit.LeaderTerms;
import org.junit.jupiter.api.Test;

final class TakeoverTest {
    private static final LeaderTerms.Term TERM = new LeaderTerms.Term(1_700, 1_800);
    private static final Failover.Gap GAP = new Failover.Gap(0, 1_900);

    @Test
    void anElectionThatWasSeenLateTookNoTime() {
        final FailoverBench.Takeover late = new FailoverBench.Takeover(0, 1_750, TERM, GAP);

        assertThat(late.term().beganNs() - late.missedNs()).isZero();
    }

    @Test
    void anElectionThatWasSeenTookItsTime() {
        assertThat(new FailoverBench.Takeover(0, 1_000, TERM, GAP).missedNs()).isEqualTo(1_000);
    }
}
