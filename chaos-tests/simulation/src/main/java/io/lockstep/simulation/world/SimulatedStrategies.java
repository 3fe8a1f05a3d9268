package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Variable;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The strategies that simulated members can run: the built-in ones, and a portfolio strategy that trades at random. */
public final class SimulatedStrategies {
    public static final String RANDOM_PORTFOLIO = "random-portfolio";

    private SimulatedStrategies() {}

    static @Nullable Strategy create(String kind, StrategyContext context) {
        return kind.equals(RANDOM_PORTFOLIO)
                ? new HostedStrategy(context, RandomPortfolio::new)
                : Strategies.create(kind, context);
    }

    /** Sets a stop with every target, and never removes one. With the seed 0 it is idle. */
    private static final class RandomPortfolio implements PortfolioStrategy {
        private final Param seed;
        private final Variable quotes;

        RandomPortfolio(Portfolio portfolio) {
            seed = portfolio.param("seed", 0, 0, Integer.MAX_VALUE);
            quotes = portfolio.variable("quotes", 0);
        }

        @Override
        public void onQuote(Instrument instrument) {
            quotes.set(quotes.get() + 1);
            final SplittableRandom random = new SplittableRandom((long) (seed.get() + quotes.get()));
            if (seed.get() == 0 || random.nextInt(20) > 0) {
                return;
            }
            if (random.nextInt(100) == 0) {
                throw new IllegalStateException("a simulated strategy fault");
            }
            final int side = instrument.canShort() && random.nextBoolean() ? -1 : 1;
            switch (random.nextInt(6)) {
                case 0 -> instrument.close();
                case 1 -> instrument.targetWeight(side * random.nextDouble(0.01, 0.05));
                default -> instrument.targetPosition(side * random.nextDouble(0.001, 0.006));
            }
            instrument.stopLoss(instrument.price() * (1 - side * random.nextDouble(0.001, 0.01)));
            switch (random.nextInt(4)) {
                case 0 -> instrument.takeProfit(instrument.price() * (1 + side * random.nextDouble(0.001, 0.01)));
                case 1 -> instrument.trailingStop(random.nextDouble(0.001, 0.01));
                default -> {}
            }
        }
    }
}
