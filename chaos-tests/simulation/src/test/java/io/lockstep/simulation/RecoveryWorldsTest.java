package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.simulation.recovery.RecoverySimulation;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(300)
final class RecoveryWorldsTest {
    @ParameterizedTest
    @ValueSource(longs = {4, 24, 54})
    void shouldRecover(long seed) {
        assertThat(Knobs.hasRecovery(seed)).isTrue();
        assertThat(Campaign.run(new Trace(seed, Knobs.of(seed)), null).violations())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                14,
                16,
                26,
                36,
                12_000_296,
                22_000_076,
                22_000_976,
                22_001_024,
                24_001_996,
                24_002_036,
                24_003_284,
                24_004_116,
                24_004_136,
                28_000_484,
                28_003_016,
                28_003_186,
                28_004_176,
                28_004_946,
                28_100_504,
                28_101_304
            })
    void shouldRecoverOnTheExchangeOfTheSeed(long seed) {
        assertThat(Campaign.run(new Trace(seed, Knobs.of(seed).atExchangeOf(seed)), RecoverySimulation.CHECKERS, null)
                        .violations())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "REBOOT_IGNORED",
                "HISTORY_NOT_CHECKED",
                "RECOVERY_NOT_IN_SNAPSHOT",
                "BOUGHT_TWICE",
                "LOST_BACKSTOP_CANCELLED",
                "ORDER_IDS_REUSED"
            })
    @Tag("long")
    void shouldCatchAPlantedDefect(Mutant mutant) {
        assertThat(MutantRun.seek(mutant, 1, 60, EnumSet.of(mutant.checker())).by())
                .containsExactly(mutant.checker());
    }
}
