package io.lockstep.cell.deploy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.ShardGroup;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartProgressTest {
    private static StartProgress progress(Obstacle obstacle, boolean isSupervised) {
        return StartProgress.of(
                List.of(new ShardGroup("swing", 0, obstacle, "", 1, null)),
                isSupervised ? Set.of("swing") : Set.of(),
                List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, BOT_OFFLINE, false, true",
        "NONE, STALE_PRICES, true, true",
        "NONE, FAULTED, true, true",
        "KILLED, BOT_OFFLINE, true, true",
        "KILLED, BOT_CATCHING_UP, false, true",
        "NONE, NONE, true, false",
        "NONE, DAILY_LOSS, true, false",
        "BOT_OFFLINE, BOT_OFFLINE, true, false",
        "STALE_PRICES, STALE_PRICES, true, false"
    })
    void shouldWaitOnlyForWhatARestartHasInterrupted(
            Obstacle before, Obstacle after, boolean isSupervised, boolean waits) {
        assertThat(progress(after, isSupervised).missingSince(progress(before, isSupervised)))
                .hasSize(waits ? 1 : 0);
    }
}
