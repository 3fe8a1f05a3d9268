package io.lockstep.statemachine.recorded;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Hedging;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The strategies with which the hedge worlds were recorded. The hashes depend on them, so they never change. */
final class HedgeWorldStrategies implements StrategyFactory {
    private static final int OWNER = 1;
    private static final long SECOND_NS = 1_000_000_000L;

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        return switch (kind) {
            case "hedged-portfolio" -> new HostedStrategy(context, Holder::new);
            case "hedged-quoter" -> new Quoter(context);
            default -> Strategies.create(kind, context);
        };
    }

    /** Holds the hedged position that a parameter names. */
    private static final class Holder implements PortfolioStrategy {
        private final Portfolio portfolio;
        private final Param thousandths;
        private final Param faults;
        private final Param multiple;
        private final Param tolerance;
        private final Param slices;
        private final Param makerSeconds;
        private final Param giveUpSeconds;
        private final Param cooldownSeconds;

        Holder(Portfolio portfolio) {
            this.portfolio = portfolio;
            thousandths = portfolio.param("thousandths", 0, -10_000, 10_000);
            faults = portfolio.param("faults", 0, 0, 1);
            multiple = portfolio.param("multiple", 1, 1, 1_000);
            tolerance = portfolio.param("tolerance", 0, 0, 1_000);
            slices = portfolio.param("slices", 1, 1, 10);
            makerSeconds = portfolio.param("makerSeconds", 0, 0, 60);
            giveUpSeconds = portfolio.param("giveUpSeconds", 1, 1, 60);
            cooldownSeconds = portfolio.param("cooldownSeconds", 1, 1, 60);
        }

        @Override
        public void onQuote(Instrument instrument) {
            if (faults.get() != 0) {
                throw new IllegalStateException("a simulated strategy fault");
            }
            portfolio
                    .instruments()
                    .getFirst()
                    .targetHedged(portfolio.instruments().getLast(), thousandths.get() / 1_000.0 / multiple.get())
                    .tolerance(tolerance.get() / 1_000.0 / multiple.get())
                    .slices((int) slices.get())
                    .makerFor(Duration.ofSeconds((long) makerSeconds.get()))
                    .giveUp(Duration.ofSeconds((long) giveUpSeconds.get()))
                    .cooldown(Duration.ofSeconds((long) cooldownSeconds.get()));
        }
    }

    /** Joins the best price on each side that keeps its position near the target, and has its fills hedged. */
    private static final class Quoter implements Strategy {
        private static final long LOTS = 300;

        private final StrategyContext context;
        private final Parameter target;
        private final Parameter faults;
        private final Parameter tolerance;
        private final Parameter slices;
        private final Parameter makerSeconds;
        private final Parameter giveUpSeconds;
        private final Parameter cooldownSeconds;

        Quoter(StrategyContext context) {
            this.context = context;
            target = context.parameter("targetLots", 0, -10_000, 10_000);
            faults = context.parameter("faults", 0, 0, 1);
            tolerance = context.parameter("tolerance", 0, 0, 1_000);
            slices = context.parameter("slices", 1, 1, 10);
            makerSeconds = context.parameter("makerSeconds", 0, 0, 60);
            giveUpSeconds = context.parameter("giveUpSeconds", 1, 1, 60);
            cooldownSeconds = context.parameter("cooldownSeconds", 1, 1, 60);
        }

        @Override
        public void onQuote(Shard shard) {
            if (faults.get() != 0) {
                throw new IllegalStateException("a simulated strategy fault");
            }
            final Hedging position = context.hedge();
            position.hedgeFills();
            position.set(HedgeSetting.TOLERANCE_LOTS, tolerance.get());
            position.set(HedgeSetting.SLICES, slices.get());
            position.set(HedgeSetting.MAKER_FOR_NS, makerSeconds.get() * SECOND_NS);
            position.set(HedgeSetting.GIVE_UP_NS, giveUpSeconds.get() * SECOND_NS);
            position.set(HedgeSetting.COOLDOWN_NS, cooldownSeconds.get() * SECOND_NS);

            if (shard == context.shard()) {
                quote(shard, Side.BUY, shard.book().bidTicks());
                quote(shard, Side.SELL, shard.book().askTicks());
            }
        }

        private void quote(Shard shard, Side side, long ticks) {
            for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
                if (order.strategyId() == OWNER
                        && order.side() == side
                        && order.terms().isPostOnly()
                        && Math.abs(order.priceTicks() - ticks) > ticks / 20_000) {
                    context.cancel(order);
                }
            }
            if (shard.owners().workingLots(OWNER, side) == 0
                    && side.sign() * (target.get() - context.holding().lots()) > -LOTS) {
                context.submit(shard, side, LOTS).limit(ticks).postOnly(true);
            }
        }
    }
}
