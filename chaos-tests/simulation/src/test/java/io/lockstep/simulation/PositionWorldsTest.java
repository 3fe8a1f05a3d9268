package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(300)
final class PositionWorldsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 3, 6, 7, 9, 15, 19, 38, 42, 63})
    void shouldProtectAndClosePositions(long seed) {
        final Outcome outcome =
                Campaign.run(new Trace(seed, Knobs.of(seed, true).withCombinationsOf(seed)), null);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.fills()).isPositive();
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/position-seeds.txt")
    @Tag("long")
    void shouldHoldOnTheExchangeOfTheSeed(long seed) {
        assertThat(Campaign.run(
                                new Trace(
                                        seed,
                                        Knobs.of(seed, true).atExchangeOf(seed).withDefaultsOf(seed)),
                                null)
                        .violations())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {39_000_458, 39_002_446, 39_011_368})
    void shouldHoldWhenEveryShardIsBusy(long seed) {
        assertThat(Campaign.run(new Trace(seed, CrowdedWorld.of(seed)), null).violations())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "UNOWNED_COINS_IGNORED",
                "STOP_NOT_RESIZED",
                "STOP_NEVER_SENT",
                "DECISION_APPLIED_TWICE",
                "SIGNAL_WITHOUT_STOP",
                "MEMORY_NOT_METERED",
                "STOP_LEFT_BEHIND",
                "BOTH_STOPS_SELL",
                "KILL_BLOCKS_CLOSE",
                "SHUTDOWN_DROPS_BACKSTOP",
                "ADDITION_SURVIVES",
                "THIRD_ASSET_FEE_OMITTED",
                "HEDGE_SENT_TWICE",
                "FAILED_HEDGES_NOT_COUNTED",
                "SLICE_WITHOUT_HEDGE",
                "SEND_OBSTACLE_IGNORED"
            })
    @Tag("long")
    void shouldCatchAPlantedDefect(Mutant mutant) {
        assertThat(MutantRun.seek(mutant, 1, 100, EnumSet.of(mutant.checker())).by())
                .containsExactly(mutant.checker());
    }

    @ParameterizedTest
    @ValueSource(longs = {12, 24, 39})
    void shouldHoldWithTheDefaultsOfInit(long seed) throws IOException {
        final Trace trace =
                new Trace(seed, Knobs.of(seed, true).atExchangeOf(seed).withDefaultsOf(seed));
        final Story story = new Story(1_000_000);

        final Outcome outcome = Campaign.run(trace, story);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.fills()).isPositive();
        assertThat(story.lines())
                .anyMatch(line -> line.endsWith("limit=BACKSTOP_PPM value=1%"))
                .anyMatch(line -> line.endsWith("limit=DAILY_LOSS_UNITS value=100"));
        assertThat(Trace.parse(trace.json())).isEqualTo(trace);
    }

    @Test
    void shouldReplayAStoredTrace() throws IOException {
        final Trace trace = new Trace(1, Knobs.of(1, true).withCombinationsOf(1));

        assertThat(Campaign.run(Trace.parse(trace.json()), null)).isEqualTo(Campaign.run(trace, null));
    }

    @Test
    void shouldFailForAnEmptyEntryOfTheCoverageTableWithoutAReason() {
        final StringWriter out = new StringWriter();
        assertThat(SimulateMain.commandLine().setOut(new PrintWriter(out)).execute("--coverage", "--seed", "7"))
                .isEqualTo(2);
        assertThat(out.toString())
                .containsPattern("THIRD_ASSET_FEE .* [1-9]")
                .containsPattern("EXIT_COMMAND +0 .*the operator is not a strategy")
                .containsPattern("empty without a reason: .*LEVEL_RAISE/BOT")
                .doesNotContain("EXIT_COMMAND/OPERATOR");
    }
}
