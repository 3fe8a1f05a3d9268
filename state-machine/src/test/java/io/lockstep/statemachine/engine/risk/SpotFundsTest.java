package io.lockstep.statemachine.engine.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.story.StoryWorld;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class SpotFundsTest {
    private static final long USDT = 100_000_000;

    @Test
    void shouldValueAMarketPurchaseAtTheCurrentAsk() {
        final StoryWorld world = new StoryWorld();
        List.of("world", "submit 0 BUY 10 MARKET", "submit 0 BUY 1@98").forEach(world::run);
        final EngineState state = world.host().state();
        final Shard shard = state.shards().get(0);
        final SpotFunds funds =
                new SpotFunds(state.valuation(), state.valuation().sums());
        assertThat(funds.reservedUnits(shard, Side.BUY, false)).isEqualTo(1_108 * USDT);
        world.run("quote 0 50@199 50@200");
        assertThat(funds.reservedUnits(shard, Side.BUY, false)).isEqualTo(2_098 * USDT);
        // The headroom is 0.1% of the market purchase.
        assertThat(funds.reservedUnits(shard, Side.BUY, true)).isEqualTo(2_100 * USDT);
        assertThat(SpotFunds.reservedUnits(Objects.requireNonNull(state.orders().find(1))))
                .isEqualTo(2_002 * USDT);
        assertThat(SpotFunds.reservedUnits(Objects.requireNonNull(state.orders().find(2))))
                .isEqualTo(98 * USDT);
    }
}
