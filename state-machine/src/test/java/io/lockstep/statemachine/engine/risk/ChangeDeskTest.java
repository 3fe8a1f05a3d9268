package io.lockstep.statemachine.engine.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.story.StoryWorld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeDeskTest {
    private static final int CAPACITY = 64;

    @Test
    void shouldAcceptOnlyOneRequestToResumeBeyondItsCapacity() {
        final StoryWorld world = new StoryWorld();
        world.run("world");
        world.run("trading HALTED");
        world.run("limit OPEN_ORDERS 1");
        for (int i = 0; i < CAPACITY; i++) {
            assertThat(world.run("limit OPEN_ORDERS 2").getLast()).contains("SECOND_PERSON");
        }
        assertThat(world.run("limit OPEN_ORDERS 2").getLast()).contains("CAPACITY");
        for (int i = 0; i < 2; i++) {
            assertThat(world.run("trading ACTIVE").getLast()).contains("SECOND_PERSON");
            assertThat(world.host().state().changes().pending().end()).isEqualTo(CAPACITY + 1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BACKSTOP_PPM, 1, 500000",
        "BACKSTOP_OWNERS, 1, 10000",
        "CLOSE_ON_LOSS, -1, 1",
        "SINGLE_OPERATOR, -1, 1",
        "ORDERS_PER_WINDOW, -1, 10000",
        "CANCELS_PER_WINDOW, -1, 10000",
        "EXECUTIONS_PER_WINDOW, -1, 10000",
        "FUNDS_UNITS, -1, " + RiskLimit.MOST
    })
    void shouldBoundTheValuesOfLimits(RiskLimit limit, long min, long max) {
        assertThat(new Long[] {RiskLimit.NONE, min, min + 1, max}).allMatch(limit::permits);
        assertThat(new Long[] {min - 1, max + 1}).noneMatch(limit::permits);
    }
}
