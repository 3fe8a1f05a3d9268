package io.lockstep.simulation.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Levels;
import org.junit.jupiter.api.Test;

class ExplorationTest {
    @Test
    void shouldFindTheFaultsOfLevel8() {
        assertThat(Exploration.run(8, 3, 1, 1).report())
                .as(
                        "a stop after a partial close, a half-filled OTO, an OCO's target, a kill file, and offsetting owners")
                .contains(
                        "[BUY, STOP, CLOSE_PART]",
                        "[OTO, TOUCH_ENTRY]",
                        "[BUY, OCO]",
                        "[STRATEGY_LONG, KILL_FILE]",
                        "[BUY, STRATEGY_SHORT, CLOSE_SHARD]");
    }

    @Test
    void shouldCountEachSequenceInOnePart() {
        final long first = Exploration.run(Levels.NEWEST, 3, 1, 2).sequences();
        final long second = Exploration.run(Levels.NEWEST, 3, 2, 2).sequences();

        assertThat(second).isPositive();
        assertThat(first + second)
                .isEqualTo(Exploration.run(Levels.NEWEST, 3, 1, 1).sequences());
    }
}
