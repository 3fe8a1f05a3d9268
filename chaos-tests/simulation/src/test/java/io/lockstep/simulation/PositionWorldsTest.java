package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(300)
final class PositionWorldsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 3, 6, 7, 9, 15, 19, 38, 42, 63})
    void shouldProtectAndClosePositions(long seed) {
        final Outcome outcome = Campaign.run(new Trace(seed, Knobs.of(seed, true)), null);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.fills()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                17,
                75,
                89,
                93,
                116,
                169,
                284,
                400,
                431,
                475,
                596,
                1311,
                1718,
                1946,
                9_000_083,
                9_000_477,
                9_000_907,
                10_000_717,
                10_001_959,
                10_002_676,
                10_005_030,
                13_001_014,
                14_000_834,
                14_006_103,
                14_009_078,
                16_001_920,
                16_003_055,
                17_000_115,
                20_002_564,
                21_004_377,
                21_004_848,
                23_000_008,
                23_000_834,
                25_000_102,
                27_000_079,
                27_000_319,
                29_104_558,
                29_202_695,
                29_303_197,
                29_400_237,
                30_000_214,
                30_000_942,
                30_100_346,
                30_100_757,
                30_101_207,
                30_207_627,
                30_207_775,
                30_207_789,
                31_000_069,
                31_100_238,
                31_200_844,
                31_303_326,
                31_404_691,
                31_500_527,
                31_502_697,
                31_503_238,
                31_508_254,
                31_600_071,
                31_700_127,
                31_804_135,
                31_908_587,
                32_000_319,
                32_103_161,
                32_200_014,
                32_300_966,
                32_401_271,
                32_503_329,
                32_602_390,
                32_602_510,
                32_700_148,
                32_808_137,
                32_901_669,
                33_000_194,
                33_102_526,
                33_102_719,
                33_300_320,
                33_405_037
            })
    void shouldHoldOnTheExchangeOfTheSeed(long seed) {
        assertThat(Campaign.run(new Trace(seed, Knobs.of(seed, true).atExchangeOf(seed)), null)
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
                "KILL_BLOCKS_CLOSE"
            })
    @Tag("long")
    void shouldCatchAPlantedDefect(Mutant mutant) {
        assertThat(MutantRun.seek(mutant, 1, 100, EnumSet.of(mutant.checker())).by())
                .containsExactly(mutant.checker());
    }

    @Test
    void shouldReplayAStoredTrace() throws IOException {
        final Trace trace = new Trace(3, Knobs.of(3, true));

        assertThat(Campaign.run(Trace.parse(trace.json()), null)).isEqualTo(Campaign.run(trace, null));
    }
}
