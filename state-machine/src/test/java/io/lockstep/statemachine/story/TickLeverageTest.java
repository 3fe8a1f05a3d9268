package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.strategy.Strategy;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The strategy's kind is the leverage that it requests at its start. */
final class TickLeverageTest {
    private final StoryWorld world = new StoryWorld((kind, context) -> {
        if (kind.equals("in-constructor")) {
            context.leverage(context.shard(), 3, true);
        }
        return new Strategy() {
            @Override
            public void onStart() {
                context.leverage(context.shard(), Integer.parseInt(kind), true);
                context.buy(5).market();
            }
        };
    });

    private String run(String... lines) {
        return Stream.of(lines).flatMap(line -> world.run(line).stream()).collect(Collectors.joining("\n"));
    }

    @Test
    void shouldHoldTheEntryUntilTheVenueConfirms() {
        run("three-markets", "venue-margin 2 CROSS 20 value 0:10000:0");
        assertThat(run("strategy 1 3 2", "start 1"))
                .contains("request 1: set ISOLATED margin with leverage 3", "LEVERAGE_PENDING")
                .doesNotContain("outbox");
        assertThat(run("restart", "venue-margin 2 ISOLATED 3 value 0:10000:0", "leverage-result 2 1"))
                .contains("outbox 1 place");
    }

    @Test
    void shouldRejectTheEntryAboveTheLimit() {
        run("three-markets", "venue-margin 2 CROSS 2 value 0:10000:0", "limit MAX_LEVERAGE 2");
        assertThat(run("strategy 1 3 2", "start 1"))
                .contains("LEVERAGE_DIFFERS")
                .doesNotContain("outbox");
    }

    @ParameterizedTest
    @ValueSource(strings = {"strategy 1 0 2", "strategy 1 1001 2", "strategy 1 3 0"})
    void shouldFaultOnAnInvalidValueOrASpotPair(String definition) {
        assertThat(run("three-markets", definition, "start 1"))
                .contains("STRATEGY_FAULT")
                .doesNotContain("outbox");
    }

    @Test
    void shouldRejectARequestFromTheConstructor() {
        assertThat(run("three-markets", "strategy 1 in-constructor 2"))
                .contains("UNKNOWN_STRATEGY")
                .doesNotContain("request 1");
    }
}
