package io.lockstep.simulation.explore;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PortfolioStrategy;

/** A tick strategy and a portfolio strategy that carry out one instruction at their next quote. */
final class ScriptedStrategies {
    static final int ID = 1;

    private static final long SHORT_TARGET_TICKS = 800;

    private long entryLots;
    private boolean isCloseRequested;

    /** Enters at market with a stop. The tick strategy adds a target. */
    void enter(long signedLots) {
        entryLots = signedLots;
    }

    void closeOneLot() {
        isCloseRequested = true;
    }

    Strategy create(Setup setup, StrategyContext context) {
        if (setup.hasPortfolio()) {
            return new HostedStrategy(context, _ -> new PortfolioStrategy() {
                @Override
                public void onQuote(Instrument instrument) {
                    trade(instrument);
                }
            });
        }
        return new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                trade(context);
            }
        };
    }

    private void trade(Instrument instrument) {
        if (entryLots != 0) {
            instrument.targetPosition(instrument.position() + (double) entryLots);
            instrument.stopLoss((double) (entryLots > 0 ? Prices.STOP : Prices.SHORT_STOP));
        } else if (isCloseRequested) {
            instrument.targetPosition(instrument.position() - Math.signum(instrument.position()));
        }
        clear();
    }

    private void trade(StrategyContext context) {
        if (entryLots > 0) {
            context.buy(entryLots).market().stopAt(Prices.STOP).takeAt(Prices.TARGET);
        } else if (entryLots < 0) {
            context.sell(-entryLots).market().stopAt(Prices.SHORT_STOP).takeAt(SHORT_TARGET_TICKS);
        } else if (isCloseRequested) {
            (context.holding().lots() > 0 ? context.sell(1) : context.buy(1))
                    .market()
                    .reduceOnly(true);
        }
        clear();
    }

    private void clear() {
        entryLots = 0;
        isCloseRequested = false;
    }
}
