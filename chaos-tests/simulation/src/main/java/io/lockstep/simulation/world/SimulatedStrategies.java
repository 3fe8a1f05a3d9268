package io.lockstep.simulation.world;

import io.lockstep.simulation.programs.PortfolioProgram;
import io.lockstep.simulation.programs.TickProgram;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Proposal;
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

/** The strategies that simulated members can run: the built-in ones, and those that trade at random. */
public final class SimulatedStrategies {
    public static final String RANDOM_PORTFOLIO = "random-portfolio";
    public static final String RANDOM_BRACKETS = "random-brackets";

    /** The same with trade rules, tags, partial exits and activation prices. */
    public static final String MANAGED_PORTFOLIO = "managed-portfolio";

    public static final int MAX_POSITIONS = 1;
    public static final Duration COOLDOWN = Duration.ofSeconds(1);
    /** From this age on, any price reaches the profit target. */
    public static final Duration MAX_AGE = Duration.ofSeconds(3);

    public static final Duration MAX_LIMIT_TIMEOUT = Duration.ofSeconds(3);

    /** A parameter: the leverage that is requested before each entry in a derivative, or 0. */
    public static final String LEVERAGE = "leverage";

    /** A parameter of {@link #RANDOM_BRACKETS}: whether it closes its position itself when it is asked to exit. */
    public static final String HANDLES_EXIT = "handlesExit";

    private SimulatedStrategies() {}

    static @Nullable Strategy create(String kind, StrategyContext context) {
        return switch (kind) {
            case RANDOM_PORTFOLIO, MANAGED_PORTFOLIO ->
                new HostedStrategy(
                        context,
                        portfolio -> new RandomPortfolio(portfolio, context, kind.equals(MANAGED_PORTFOLIO)),
                        Steps.limiter(context));
            case RANDOM_BRACKETS ->
                new RandomBrackets(
                        context, context.parameter(LEVERAGE, 0, 0, 100), context.parameter(HANDLES_EXIT, 0, 0, 1));
            case PortfolioProgram.KIND ->
                new HostedStrategy(
                        context, portfolio -> new PortfolioProgram(portfolio, context), Steps.limiter(context));
            case TickProgram.KIND -> new TickProgram(context);
            default -> Strategies.create(kind, context);
        };
    }

    /** A tick strategy that enters with brackets, and sometimes adds a stop, closes a part of its position, or faults. */
    private record RandomBrackets(StrategyContext context, Parameter leverage, Parameter handlesExit)
            implements Strategy {
        @Override
        public boolean onExit(boolean force) {
            if (handlesExit.get() == 0) {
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
                if (leverage.get() > 0 && !shard.instrument().kind().isSpot()) {
                    context.leverage(shard, (int) leverage.get(), false);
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
    private static final class RandomPortfolio implements PortfolioStrategy {
        private static final IntUnaryOperator BUGS = StrategyBugs.metered();

        private final Portfolio portfolio;
        private final StrategyContext context;
        private final boolean isManaged;
        private final Param seed;
        private final Param leverage;
        private final Variable quotes;

        RandomPortfolio(Portfolio portfolio, StrategyContext context, boolean isManaged) {
            this.context = context;
            this.portfolio = portfolio;
            this.isManaged = isManaged;
            seed = portfolio.param("seed", 0, 0, Integer.MAX_VALUE);
            leverage = portfolio.param(LEVERAGE, 0, 0, 100);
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
            if ((draw == 0 || draw == 1) && leverage.get() > 0 && instrument.canShort()) {
                instrument.leverage((int) leverage.get(), false);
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
