package io.lockstep.statemachine.recorded;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.statemachine.story.PortfolioStrategies;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Variable;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The simulation's strategies as they were when the position worlds were recorded. The hashes depend on them, so they never change. */
final class PositionWorldStrategies implements StrategyFactory {
    private static final String RANDOM_PORTFOLIO = "random-portfolio";
    private static final String RANDOM_BRACKETS = "random-brackets";

    /** The same with trade rules, tags, partial exits and activation prices. */
    private static final String MANAGED_PORTFOLIO = "managed-portfolio";

    private static final int MAX_POSITIONS = 1;
    private static final Duration COOLDOWN = Duration.ofSeconds(1);
    /** From this age on, any price reaches the profit target. */
    private static final Duration MAX_AGE = Duration.ofSeconds(3);

    private static final Duration MAX_LIMIT_TIMEOUT = Duration.ofSeconds(3);

    private final boolean hasParametersOfLevel10;

    /** @param level at which the worlds were recorded */
    PositionWorldStrategies(int level) {
        hasParametersOfLevel10 = level >= 10;
    }

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        return switch (kind) {
            case RANDOM_PORTFOLIO, MANAGED_PORTFOLIO ->
                new HostedStrategy(
                        context, portfolio -> new RandomPortfolio(portfolio, context, kind.equals(MANAGED_PORTFOLIO)));
            case RANDOM_BRACKETS ->
                new RandomBrackets(context, parameter(context, "leverage", 100), parameter(context, "handlesExit", 1));
            default -> new PortfolioStrategies().create(kind, context);
        };
    }

    private LongSupplier parameter(StrategyContext context, String name, long max) {
        return hasParametersOfLevel10 ? context.parameter(name, 0, 0, max)::get : () -> 0;
    }

    /** A tick strategy that enters with brackets, and sometimes adds a stop, closes a part of its position, or faults. */
    private record RandomBrackets(StrategyContext context, LongSupplier leverage, LongSupplier handlesExit)
            implements Strategy {
        @Override
        public boolean onExit(boolean force) {
            if (handlesExit.getAsLong() == 0) {
                return false;
            }
            final long step = context.shard().instrument().quantityStepLots();
            final long held = context.holding().lots() / step * step;
            if (held != 0) {
                context.submit(context.shard(), held > 0 ? Side.SELL : Side.BUY, Math.abs(held))
                        .market();
            }
            context.exited();
            return true;
        }

        @Override
        public void onQuote(Shard shard) {
            final SplittableRandom random =
                    new SplittableRandom(context.nowNs() + shard.book().bidTicks());
            final long ticks = shard.book().bidTicks();
            final long step = shard.instrument().quantityStepLots();
            final long held = context.holding().lots() / step * step;
            final long lots = random.nextLong(50, 400) / step * step;
            final int draw = random.nextInt(300);
            if (draw == 0) {
                throw new IllegalStateException("a simulated strategy fault");
            } else if (draw < 10 && held != 0) {
                context.submit(shard, held > 0 ? Side.SELL : Side.BUY, Math.min(lots, Math.abs(held)))
                        .market()
                        .reduceOnly(true);
            } else if (draw < 14 && held != 0) {
                context.submit(shard, held > 0 ? Side.SELL : Side.BUY, Math.abs(held))
                        .stop(ticks - Long.signum(held) * random.nextLong(ticks / 1_000, ticks / 100));
            } else if (draw < 40) {
                final Side side = shard.instrument().kind().isSpot() || random.nextBoolean() ? Side.BUY : Side.SELL;
                final long distance = side.sign() * random.nextLong(ticks / 1_000, ticks / 100);
                if (leverage.getAsLong() > 0 && !shard.instrument().kind().isSpot()) {
                    context.leverage(shard, (int) leverage.getAsLong(), false);
                }
                final Proposal entry =
                        context.submit(shard, side, lots).market().stopAt(ticks - distance);
                if (draw > 20) {
                    entry.takeAt(ticks + distance);
                }
            }
        }
    }

    /** Sets a stop with every target, and never removes one. With the seed 0 it is idle. */
    private final class RandomPortfolio implements PortfolioStrategy {

        private final Portfolio portfolio;
        private final StrategyContext context;
        private final boolean isManaged;
        private final Param seed;
        private final DoubleSupplier leverage;
        private final Variable quotes;

        RandomPortfolio(Portfolio portfolio, StrategyContext context, boolean isManaged) {
            this.context = context;
            this.portfolio = portfolio;
            this.isManaged = isManaged;
            seed = portfolio.param("seed", 0, 0, Integer.MAX_VALUE);
            leverage = hasParametersOfLevel10 ? portfolio.param("leverage", 0, 0, 100)::get : () -> 0;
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
            final int draw = seed.get() == 0 ? -1 : random.nextInt(20);
            if ((draw == 0 || draw == 1) && leverage.getAsDouble() > 0 && instrument.canShort()) {
                instrument.leverage((int) leverage.getAsDouble(), false);
            }
            if (draw == 1 && context.has(Behaviour.ADJUSTABLE_TRADES)) {
                adjust(instrument, random);
            } else if (draw == 0) {
                trade(instrument, random);
                if (context.has(Behaviour.ADJUSTABLE_TRADES) && random.nextInt(3) == 0) {
                    limit(instrument, random);
                }
            }
        }

        private static void adjust(Instrument instrument, SplittableRandom random) {
            if (Double.isNaN(instrument.limitPrice())) {
                instrument.resize(instrument.position() * random.nextDouble(0.2, 1.6));
                if (random.nextBoolean()) {
                    limit(instrument, random);
                }
            } else if (random.nextInt(4) == 0) {
                instrument.cancelOrders();
            } else {
                instrument.reprice(nearPrice(instrument, random));
            }
        }

        private static void limit(Instrument instrument, SplittableRandom random) {
            instrument.atLimit(
                    nearPrice(instrument, random),
                    Duration.ofMillis(random.nextLong(1, MAX_LIMIT_TIMEOUT.toMillis())),
                    random.nextBoolean());
        }

        private static double nearPrice(Instrument instrument, SplittableRandom random) {
            return instrument.price() * (1 + random.nextDouble(-0.002, 0.002));
        }

        private void trade(Instrument instrument, SplittableRandom random) {
            if (random.nextInt(100) < 4) {
                throw new IllegalStateException("a simulated strategy fault");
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
