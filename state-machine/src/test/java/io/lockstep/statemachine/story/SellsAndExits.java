package io.lockstep.statemachine.story;

import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** Buys with a stop and a target. On an exit it sells at market, and stops without waiting for the fill. */
record SellsAndExits(StrategyContext context) implements Strategy {
    @Override
    public void onStart() {
        context.buy(5).market().stopAt(90).takeAt(110);
    }

    @Override
    public boolean onExit(boolean force) {
        context.sell(context.holding().lots()).market().reduceOnly(true);
        context.exited();
        return true;
    }
}
