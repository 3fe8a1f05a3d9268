package io.lockstep.statemachine.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.story.StoryWorld;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two replicas whose books differ must come to different hashes, although no output shows a book. */
final class MarketDigestTest {
    private static final int INSTRUMENTS = 40;

    @ParameterizedTest
    @CsvSource({"7, 1, 3", "7, 15, 3", "7, 16, 3", "7, 39, 3", "6, 1, 1", "6, 39, 1"})
    void shouldRevealADifferentBook(int level, int instrumentId, int checkpoints) {
        assertThat(hash(level, instrumentId, "50@98", checkpoints))
                .isEqualTo(hash(level, instrumentId, "50@98", checkpoints))
                .isNotEqualTo(hash(level, instrumentId, "50@97", checkpoints));
    }

    private static long hash(int level, int instrumentId, String bid, int checkpoints) {
        final StoryWorld world = new StoryWorld();
        world.run("begun-at-level " + level);
        world.run("world");
        for (int id = 1; id < INSTRUMENTS; id++) {
            world.run("instrument " + id + " BINANCE_SPOT C" + id + "USDT");
        }
        world.run("quote " + instrumentId + " " + bid + " 50@101");
        while (world.host().checkpointIndex() < checkpoints) {
            world.run("quote 0 50@99 50@101");
        }
        return world.host().hash();
    }
}
