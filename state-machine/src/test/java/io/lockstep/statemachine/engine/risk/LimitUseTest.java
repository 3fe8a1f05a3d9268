package io.lockstep.statemachine.engine.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.story.StoryWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shard 2 holds 10 from 100 with leverage 4, and bids for 2 more. The price has risen to 110, and fallen to 80. */
final class LimitUseTest {
    private final StoryWorld world = new StoryWorld();
    private final EngineState state = world.host().state();

    @BeforeEach
    void trade() {
        """
        three-markets
        agreed limit RESUME_NEXT_DAY 1
        venue-margin 2 CROSS 4 value 0:0:0
        limit DAILY_LOSS_UNITS 500 shard 2
        time +1s
        submit 2 BUY 10@100
        fill 1/EA-1 10@100 trade=1 shard=2
        quote 2 50@109 50@111
        time +1s
        quote 2 50@79 50@81
        submit 2 BUY 2@78
        """.lines().forEach(world::run);
    }

    private RiskScope scope() {
        return state.scopes().get(Scope.SHARD, 2);
    }

    private long use(RiskLimit limit) {
        return new LimitUse(state).of(scope(), limit);
    }

    @ParameterizedTest
    @CsvSource({
        "MAX_POSITION_LOTS, 12",
        "OPEN_ORDERS, 1",
        "ORDERS_PER_WINDOW, 1",
        "GROSS_EXPOSURE_UNITS, 960",
        "NET_EXPOSURE_UNITS, 960",
        "DAILY_LOSS_UNITS, 200",
        "DRAWDOWN_UNITS, 300",
        "FUNDS_UNITS, 440",
        "MARGIN_USE_PPM, 300000"
    })
    void shouldMeasureInTheUnitOfTheLimit(RiskLimit limit, long expected) {
        assertThat(use(limit)).isEqualTo(limit.name().endsWith("UNITS") ? expected * 100_000_000 : expected);
    }

    @Test
    void shouldCountTheLargerSide() {
        world.run("submit 2 SELL 25@82");
        assertThat(use(RiskLimit.MAX_POSITION_LOTS)).isEqualTo(15);
        assertThat(use(RiskLimit.NET_EXPOSURE_UNITS)).isEqualTo(1_200 * 100_000_000L);
    }

    @ParameterizedTest
    @CsvSource({"GROSS_EXPOSURE_UNITS", "NET_EXPOSURE_UNITS", "FUNDS_UNITS", "MARGIN_USE_PPM"})
    void shouldBeUnknownWithoutAFreshPrice(RiskLimit limit) {
        final Portfolio portfolio = new Portfolio(state);
        assertThat(portfolio.lacksPrice(scope(), state.shards().get(2), true)).isFalse();
        world.run("time +61s");
        assertThat(portfolio.lacksPrice(scope(), state.shards().get(2), false)).isTrue();
        assertThat(use(limit)).isEqualTo(LimitUse.UNKNOWN);
    }

    @Test
    void shouldResumeAtMidnightUnlessKilled() {
        world.run("quote 2 50@39 50@41");
        world.run("time +1s");
        assertThat(Supervision.resumesAtMidnight(state, scope())).isTrue();
        world.run("trading HALTED shard 2");
        assertThat(Supervision.resumesAtMidnight(state, scope())).isFalse();
    }
}
