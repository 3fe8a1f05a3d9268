package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A pair in a bad world, {@link PairTrading}. When the venue behaves again the legs must cancel each other, but for less than
 * the second one can order; told to exit, both must come to nothing.
 */
@Tag("slow")
final class PairRandomTest {
    private static final int ROUNDS = 10;
    private static final int BAD_STEPS = 150;
    private static final int CALM_STEPS = 400;

    private final StoryWorld world = new StoryWorld();

    @ParameterizedTest
    @CsvSource({
        "1, 1, pair manual | makerForNs=900ms",
        "2, 4, pair manual min=4 | makerForNs=900ms",
        "3, 6, pair manual min=6 quantityStep=2 | makerForNs=0ms",
        "4, 6, pair manual minNotional=500 | makerForNs=300ms"
    })
    void shouldComeTogetherAgain(long seed, long leastLots, String pair) {
        final PairTrading trading = new PairTrading(world, seed);
        final Random random = trading.random();
        world.run(pair + " slices=3 sliceIntervalNs=200ms repriceNs=100ms retryNs=100ms chaseNs=300ms giveUpNs=1500ms"
                + " cooldownNs=500ms");
        for (int leg = 0; leg < PairTrading.LEGS; leg++) {
            world.run("agreed limits " + leg + " maxPosition=1000 maxOrder=1000 orders=1000 staleMs=5000");
        }
        for (int round = 0; round < ROUNDS; round++) {
            trading.setAlone(false);
            world.run("start 1");
            trading.steps(BAD_STEPS, false);
            world.run("set 1 targetLots " + (random.nextInt(81) - 40));
            trading.steps(CALM_STEPS, true);
            assertThat(Math.abs(net())).as(legs(round)).isLessThan(leastLots);

            trading.setAlone(true); // who trades beside it after its exit is not its concern
            trading.steps(BAD_STEPS, false);
            world.run(random.nextBoolean() ? "exit 1" : "exit 1 FORCE");
            trading.steps(BAD_STEPS, false);
            trading.steps(CALM_STEPS, true);
            assertThat(state().strategies().find(1))
                    .as("the strategy in round %d", round)
                    .extracting(slot -> slot.state())
                    .isEqualTo(StrategyState.STOPPED);
            assertThat(Math.abs(net())).as("after the exit, " + legs(round)).isLessThan(leastLots);
            assertThat(Math.abs(lots(0))).as("after the exit, " + legs(round)).isLessThan(leastLots);
            assertThat(Math.abs(lots(1))).as("after the exit, " + legs(round)).isLessThan(leastLots);
        }
    }

    private long net() {
        return lots(0) + lots(1);
    }

    private long lots(int leg) {
        return state().shards().get(leg).owners().get(1).view().lots();
    }

    private String legs(int round) {
        return "round " + round + ", legs " + lots(0) + " and " + lots(1);
    }

    private EngineState state() {
        return world.host().state();
    }
}
