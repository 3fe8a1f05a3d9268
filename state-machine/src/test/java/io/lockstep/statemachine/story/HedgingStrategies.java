package io.lockstep.statemachine.story;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.time.Duration;

/** Strategies that hedge their first shard with their second. Both throw at a bid of 98. */
final class HedgingStrategies {
    private HedgingStrategies() {}

    private static void throwAt98(double bid) {
        if (bid == 98) {
            throw new IllegalStateException("as the story wants");
        }
    }

    /** Holds 4 with a stop on each leg. */
    record OfPortfolio(Portfolio portfolio) implements PortfolioStrategy {
        @Override
        public void onStart() {
            final Instrument first = portfolio.instruments().get(0);
            final Instrument second = portfolio.instruments().get(1);
            first.targetHedged(second, 4).slices(1).makerFor(Duration.ZERO);
            first.stopLoss(95);
            second.stopLoss(110);
        }

        @Override
        public void onQuote(Instrument instrument) {
            throwAt98(instrument.bid());
        }
    }

    /** Bids for 5 and tolerates 1. A public trade sets the target to its quantity. It tries to cancel each order of the engine that rests. */
    record OfTicks(StrategyContext context) implements Strategy {
        @Override
        public void onStart() {
            context.hedge().hedgeFills().set(HedgeSetting.TOLERANCE_LOTS, 1);
            context.buy(5).limit(99);
        }

        @Override
        public void onQuote(Shard shard) {
            throwAt98((double) shard.book().bidTicks());
        }

        @Override
        public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
            context.hedge().target(quantityLots).set(HedgeSetting.SLICES, 1);
        }

        @Override
        public void onOrder(SyntheticOrder order) {
            if (order.hedgeRole() == HedgeRole.SLICE && order.state() == OrderState.WORKING) {
                context.cancel(order);
            }
        }
    }
}
