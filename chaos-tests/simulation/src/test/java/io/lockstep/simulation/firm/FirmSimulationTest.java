package io.lockstep.simulation.firm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Mark;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FirmSimulationTest {
    @Test
    void shouldKeepTheLimitsAndReachEverySituation() {
        final List<String> violations = new ArrayList<>();
        final Set<Mark> marks = EnumSet.noneOf(Mark.class);
        for (long seed = 1; seed <= Long.getLong("seeds", 50); seed++) {
            final long current = seed;
            new FirmSimulation(seed, new ClusterObserver() {

                        @Override
                        public void onViolation(Checker checker, String what) {
                            violations.add("seed " + current + ": " + what);
                        }

                        @Override
                        public void onMark(Mark mark) {
                            marks.add(mark);
                        }
                    })
                    .run();
        }

        assertThat(violations.stream().limit(5)).isEmpty();
        assertThat(marks)
                .containsExactly(
                        Mark.TWO_RISK_SERVICES_ACTIVE, Mark.REDUCED_WITHOUT_BUDGET, Mark.FIRM_LIMIT_NEARLY_USED);
    }
}
