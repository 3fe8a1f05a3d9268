package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.simulation.world.Checker;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Levels 8 and 9 break the rules in known ways, which random worlds must find. A changed generator needs a new search for seeds. */
@Tag("slow")
@Timeout(300)
final class EarlierLevelTest {
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a stop oversells after a partial close      |   42 | EXITED      | stop .* but may trade only
            a halt deletes a stop after a partial close |   75 | PROTECTED   | stop .* has ended in a halt
            a stop outlives its position                |  216 | OUTLIVED    | stop .* its position was flat
            a halt deletes a stop for the wallet        |    3 | PROTECTED   | wallet stop .* has ended in a halt
            a halt deletes the stop of an OTO           |  828 | PROTECTED   | OTO stop .* has ended in a halt
            the target of an OCO can open a position    |   41 | EXITED      | OCO target .* without reduce-only
            a stop-limit displaces the backstop         | 1311 | BACKSTOPPED | .* more than its backstop covers
            a blocked exit displaces the backstop       |  431 | BACKSTOPPED | .* that a kill file blocks
            a waiting stop disables the close on loss   | 1718 | CLOSED      | the operator .* not closed by its loss limit
            the owners of a closed shard stay open      |    9 | CLOSED      | .* its owners keep positions
            a stop that cannot trigger is accepted      |   66 | PROTECTED   | .* can never trigger
            """)
    void shouldFindTheDefect(String defect, long seed, Checker checker, String message) throws IOException {
        assertThat(Campaign.run(stored(8, seed), Set.of(checker), null).violations())
                .as(defect)
                .anyMatch(each -> each.what().matches(message + ".*"));
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            exited() cancels the strategy's close  |   38 | FINISHED  | exit of strategy 5 .* does not finish
            a dropped pair trips a loss limit      | 2344 | LIMITED   | STRATEGY 4 is halted after a loss of 0,
            a dropped pair blocks all entries      | 1224 | ENTERED   | .* STALE_VALUATION for a retired pair
            a sale of own coins is a short         |    7 | ACCOUNTED | .* is short after selling
            a closed trade is opened again         |   40 | FINISHED  | .* opens a closed trade again
            the close of a shard gives up          |   27 | FINISHED  | close --shard .* does not finish
            a strategy's PnL omits fees in BNB     |   14 | ACCOUNTED | the PnL of strategy .* a fee in BNB
            an entry gets another owner's leverage |    4 | ENTERED   | .* has requested leverage
            """)
    void shouldFindTheWrongOutcomeOfLevel9(String defect, long seed, Checker checker, String message)
            throws IOException {
        final Trace trace = stored(9, seed);
        assertThat(Campaign.run(trace, Set.of(checker), null).violations())
                .as(defect)
                .anyMatch(each -> each.what().matches(message + ".*"));
        assertThat(Campaign.run(new Trace(seed, trace.knobs().atLevel(Levels.NEWEST)), null)
                        .violations())
                .isEmpty();
    }

    @Test
    void shouldShrinkAFailureToAFewCommands() throws IOException {
        final Trace trace = stored(8, 41);
        final Trace least =
                new Shrinker(trace, Campaign.run(trace, null), 60, each -> Campaign.run(each, null), _ -> {}).shrink();
        final Story story = new Story(1);
        assertThat(Campaign.run(Trace.parse(least.json()), story).kind()).contains("without reduce-only");
        assertThat(least.knobs().actions()).hasSizeLessThan(10);
        assertThat(story.lines()).anyMatch(line -> line.matches(".*PlaceOrder .*ocoStop=.*"));
    }

    @ParameterizedTest
    @CsvSource({"--level 3, 0", "--level 0, 2", "--level 99, 2", "--level 7 --positions, 2"})
    void shouldRunOnlyLevelsThatExist(String options, int exitCode) {
        assertThat(SimulateMain.commandLine().execute(("--seed 3 --json " + options).split(" ", -1)))
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"8, false", "9, false", "10, true"})
    void shouldRunProgramsOnlyAtLevelsWithHedgedPositions(int level, boolean hasPrograms) {
        assertThat(Knobs.of(1, true, level, null).world().rules().hasPrograms()).isEqualTo(hasPrograms);
    }

    /** The random script that this seed once drew. It is stored, because each new kind of action changes what a seed draws. */
    private static Trace stored(int level, long seed) throws IOException {
        return Trace.parse(Files.readString(Path.of("src/test/resources/simulate/level-" + level, seed + ".json")));
    }
}
