package io.lockstep.statemachine.story;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** Places a limit entry and a separate stop, and stops itself at the first public trade. */
record StopsItself(StrategyContext context) implements Strategy {
    @Override
    public void onStart() {
        context.buy(5).limit(98);
        context.sell(5).market().stop(90).reduceOnly(true);
    }

    @Override
    public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
        context.exited();
    }
}
