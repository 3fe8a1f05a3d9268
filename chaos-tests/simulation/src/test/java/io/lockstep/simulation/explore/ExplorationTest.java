package io.lockstep.simulation.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.statemachine.engine.Levels;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExplorationTest {
    @Test
    void shouldKeepEveryRuleInFourActions() {
        final Findings findings = Exploration.run(Levels.NEWEST, 4, 1, 1);

        assertThat(findings.violations()).as(findings::report).isZero();
        assertThat(findings.passedActions()).containsExactly(Action.values());
    }

    @Test
    @Tag("long")
    @Timeout(900)
    void shouldKeepEveryRuleInFiveActions() {
        final Findings findings = Exploration.run(Levels.NEWEST, 5, 1, 1);

        assertThat(findings.violations()).as(findings::report).isZero();
    }

    @Test
    void shouldKeepABackstopForACloseThatAKillFileBlocks() {
        final Trial trial = new Trial(Setup.SPOT_TICK, Levels.NEWEST);

        assertThat(List.of(Action.BRACKET, Action.DELAY, Action.TOUCH_ENTRY, Action.OUTSIDE_SALE, Action.KILL_FILE))
                .allMatch(trial::perform);
        assertThatNoException().isThrownBy(trial::finish);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BUY SELL DELAY BUY CLOSE_PART", "BUY STRATEGY_SHORT DELAY STRATEGY_CLOSE CLOSE_SHARD"})
    void shouldRequireACloseToTakeLateFills(String actions) {
        assertThatNoException().isThrownBy(performed(Levels.NEWEST, actions)::finish);
        assertThatThrownBy(performed(9, actions)::finish).hasMessageContaining("an accepted close was not executed");
    }

    @Test
    void shouldCloseALateFillDuringAKill() {
        assertThatNoException()
                .isThrownBy(performed(Levels.NEWEST, "BRACKET TOUCH_ENTRY DELAY CLOSE_SHARD KILL")::finish);
    }

    @Test
    void shouldCloseEveryOwnerAfterALateFill() {
        assertThatNoException()
                .isThrownBy(performed(Levels.NEWEST, "BRACKET STRATEGY_LONG TOUCH_ENTRY DELAY CLOSE_SHARD")::finish);
    }

    @Test
    void shouldNotCloseALaterEntryInPlaceOfALateFill() {
        assertThatNoException()
                .isThrownBy(performed(Levels.NEWEST, "BRACKET TOUCH_ENTRY DELAY CLOSE_SHARD STRATEGY_LONG")::finish);
    }

    private static Trial performed(int level, String actions) {
        final Trial trial = new Trial(Setup.PERPETUAL_TICK, level);
        assertThat(Stream.of(actions.split(" ")).map(Action::valueOf)).allMatch(trial::perform);
        return trial;
    }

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
