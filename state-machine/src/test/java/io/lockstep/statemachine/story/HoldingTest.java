package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.strategy.Holding;
import io.lockstep.statemachine.engine.strategy.Strategy;
import org.junit.jupiter.api.Test;

/** What a strategy is told of its position and profit; a tick is 1 USDT, a lot 1 BTC. */
final class HoldingTest {
    private static final long UNIT = 100_000_000;

    private final StoryWorld world = new StoryWorld((kind, context) -> new Strategy() {});

    private void expect(String line, long lots, long averageTicks, long realised, long unrealised) {
        world.run(line);
        assertHolding(lots, averageTicks, realised, unrealised);
        world.run("restart");
        assertHolding(lots, averageTicks, realised, unrealised);
    }

    private void assertHolding(long lots, long averageTicks, long realised, long unrealised) {
        final Holding holding =
                world.host().state().strategies().find(1).context().holding();
        assertThat(holding.lots()).isEqualTo(lots);
        assertThat(holding.averageTicks()).isEqualTo(averageTicks);
        assertThat(holding.realisedUnits()).isEqualTo(realised * UNIT);
        assertThat(holding.unrealisedUnits()).isEqualTo(unrealised * UNIT);
        assertThat(holding.profitUnits()).isEqualTo((realised + unrealised) * UNIT);
    }

    @Test
    void shouldBeWhatTheLedgerSays() {
        world.run("world");
        expect("strategy 1 any 0", 0, 0, 0, 0);
        expect("fill 9/EA-1 10@100 owner=1 trade=1 BUY fee=2", 10, 100, -2, -10); // the bid is 99
        expect("fill 9/EA-1 10@110 owner=1 trade=2 BUY", 20, 105, -2, -120);
        expect("quote 0 50@120 50@121", 20, 105, -2, 300);
        expect("fill 9/EA-1 5@120 owner=1 trade=3 SELL fee=1", 15, 105, 72, 225);
        expect("fill 9/EA-1 25@120 owner=1 trade=4 SELL", -10, 120, 297, -10); // the ask is 121
    }
}
