package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategies.steps.Steps;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Variable;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The strategies that simulated members can run: the built-in ones, and a portfolio strategy that trades at random. */
public final class SimulatedStrategies {
    public static final String RANDOM_PORTFOLIO = "random-portfolio";

    /** The same with trade rules, tags, partial exits and activation prices. */
    public static final String MANAGED_PORTFOLIO = "managed-portfolio";

    public static final int MAX_POSITIONS = 1;
    public static final Duration COOLDOWN = Duration.ofSeconds(1);
    /** From this age on, any price reaches the profit target. */
    public static final Duration MAX_AGE = Duration.ofSeconds(3);

    private SimulatedStrategies() {}

    static @Nullable Strategy create(String kind, StrategyContext context) {
        return kind.equals(RANDOM_PORTFOLIO) || kind.equals(MANAGED_PORTFOLIO)
                ? new HostedStrategy(
                        context,
                        portfolio -> new RandomPortfolio(portfolio, kind.equals(MANAGED_PORTFOLIO)),
                        Steps.limiter(context))
                : Strategies.create(kind, context);
    }

    /** Sets a stop with every target, and never removes one. With the seed 0 it is idle. */
    private static final class RandomPortfolio implements PortfolioStrategy {
        private static final IntUnaryOperator BUGS = StrategyBugs.metered();

        private final Portfolio portfolio;
        private final boolean isManaged;
        private final Param seed;
        private final Variable quotes;

        RandomPortfolio(Portfolio portfolio, boolean isManaged) {
            this.portfolio = portfolio;
            this.isManaged = isManaged;
            seed = portfolio.param("seed", 0, 0, Integer.MAX_VALUE);
            quotes = portfolio.variable("quotes", 0);
        }

        @Override
        public void onStart() {
            if (isManaged) {
                portfolio.maxOpenPositions(MAX_POSITIONS);
                portfolio.cooldown(COOLDOWN);
                portfolio.profitTarget(Duration.ZERO, 0.005);
                portfolio.profitTarget(MAX_AGE, -1);
            }
        }

        @Override
        public void onQuote(Instrument instrument) {
            quotes.set(quotes.get() + 1);
            final SplittableRandom random = new SplittableRandom((long) (seed.get() + quotes.get()));
            if (seed.get() == 0 || random.nextInt(20) > 0) {
                return;
            }
            if (random.nextInt(100) < 4) {
                final int bug = random.nextInt(StrategyBugs.COUNT);
                throw new IllegalStateException(
                        "bug " + bug + " was not stopped, and returned " + BUGS.applyAsInt(bug));
            }
            if (isManaged && random.nextInt(4) == 0) {
                instrument.close(random.nextDouble());
                return;
            }
            final int side = instrument.canShort() && random.nextBoolean() ? -1 : 1;
            switch (random.nextInt(6)) {
                case 0 -> instrument.close();
                case 1 -> instrument.targetWeight(side * random.nextDouble(0.01, 0.05));
                default -> instrument.targetPosition(side * random.nextDouble(0.001, 0.006));
            }
            instrument.stopLoss(instrument.price() * (1 - side * random.nextDouble(0.001, 0.01)));
            if (isManaged) {
                instrument.tag("side " + side);
                instrument.trailingStop(0.002, instrument.price() * (1 + side * random.nextDouble(0.004)));
                return;
            }
            switch (random.nextInt(4)) {
                case 0 -> instrument.takeProfit(instrument.price() * (1 + side * random.nextDouble(0.001, 0.01)));
                case 1 -> instrument.trailingStop(random.nextDouble(0.001, 0.01));
                default -> {}
            }
        }
    }
}
