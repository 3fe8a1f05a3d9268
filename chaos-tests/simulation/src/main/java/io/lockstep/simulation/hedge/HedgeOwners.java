package io.lockstep.simulation.hedge;

import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.SetParameter;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Hedging;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategies.steps.Steps;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.time.Duration;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The strategies of a hedge world. */
final class HedgeOwners {
    static final int OWNER = 1;
    static final int MAKER = 2;
    private static final String QUOTER = "hedged-quoter";
    private static final String PORTFOLIO = "hedged-portfolio";

    private HedgeOwners() {}

    static @Nullable Strategy create(HedgePlan plan, String kind, StrategyContext context) {
        if (kind.equals(PORTFOLIO)) {
            return new HostedStrategy(
                    context,
                    portfolio -> new Holder(
                            plan,
                            portfolio,
                            portfolio.param("thousandths", 0, -10_000, 10_000),
                            portfolio.param("faults", 0, 0, 1)),
                    Steps.limiter(context));
        }
        return kind.equals(QUOTER)
                ? new Quoter(
                        plan,
                        context,
                        context.parameter("targetLots", 0, -10_000, 10_000),
                        context.parameter("faults", 0, 0, 1))
                : Strategies.create(kind, context);
    }

    static void define(HedgeCell cell, SplittableRandom random) {
        final HedgePlan plan = cell.plan;
        final String kind = switch (plan.owner()) {
            case MANUAL -> "manual";
            case CARRY -> plan.first().isSpot() ? "spot-perp" : "perp-perp";
            case QUOTER -> QUOTER;
            case PORTFOLIO -> PORTFOLIO;
        };
        if (kind.equals(PORTFOLIO)) {
            cell.operators().send(writer -> {
                final PortfolioDefinedEncoder message = writer.begin(new PortfolioDefinedEncoder())
                        .strategyId(OWNER)
                        .kind(kind)
                        .name("pair");
                message.shardsCount(2).next().shardId(0).next().shardId(1);
                return message;
            });
        } else {
            cell.operators().command(new DefineStrategy(Integer.toString(OWNER), "pair", kind, "0", "1"));
        }
        if (isIncluded(plan)) {
            set(cell, OWNER, "slices", Integer.toString(plan.slices()));
            set(cell, OWNER, "makerForNs", plan.makerForNs() + "ns");
            set(cell, OWNER, "giveUpNs", plan.giveUpNs() + "ns");
            set(cell, OWNER, "cooldownNs", plan.cooldownNs() + "ns");
        }
        if (plan.owner() == HedgePlan.Owner.CARRY) {
            set(cell, OWNER, "firstFeePpm", "1000ppm");
            set(cell, OWNER, "secondFeePpm", "500ppm");
        }
        for (Leg leg : cell.legs) {
            if (leg.rules.hasMaker()) {
                cell.operators()
                        .command(new DefineStrategy(
                                Integer.toString(MAKER), "maker", "market-maker", Integer.toString(leg.id), null));
                set(cell, MAKER, "quantityLots", leg.quantity(200 * Leg.LOT_UNITS));
                set(cell, MAKER, "maxPositionLots", leg.quantity(1_000 * Leg.LOT_UNITS));
                set(cell, MAKER, "requoteIntervalNs", "2s");
                set(cell, MAKER, "halfSpreadPpm", HedgePlan.pick(random, 20, 50, 100) + "ppm");
                cell.operators().command(new ControlStrategy("maker", StrategyAction.START));
            }
        }
    }

    static boolean isIncluded(HedgePlan plan) {
        return plan.owner() == HedgePlan.Owner.MANUAL || plan.owner() == HedgePlan.Owner.CARRY;
    }

    static void set(HedgeCell cell, int strategyId, String name, String value) {
        cell.operators().command(new SetParameter(Integer.toString(strategyId), name, value));
    }

    static void setTarget(HedgeCell cell, long units) {
        if (cell.plan.owner() == HedgePlan.Owner.PORTFOLIO) {
            set(cell, OWNER, "thousandths", Long.toString(units / Leg.LOT_UNITS));
        } else {
            set(cell, OWNER, "targetLots", cell.first.quantity(units));
        }
    }

    private record Holder(HedgePlan plan, Portfolio portfolio, Param thousandths, Param faults)
            implements PortfolioStrategy {
        @Override
        public void onQuote(Instrument instrument) {
            if (faults.get() != 0) {
                throw new IllegalStateException("a simulated strategy fault");
            }
            portfolio
                    .instruments()
                    .getFirst()
                    .targetHedged(
                            portfolio.instruments().getLast(),
                            thousandths.get() / 1_000.0 / plan.first().multiple())
                    .tolerance(plan.toleranceLots() / 1_000.0 / plan.first().multiple())
                    .slices(plan.slices())
                    .makerFor(Duration.ofNanos(plan.makerForNs()))
                    .giveUp(Duration.ofNanos(plan.giveUpNs()))
                    .cooldown(Duration.ofNanos(plan.cooldownNs()));
        }
    }

    /** Joins the best price on each side that keeps its position near the target. */
    private record Quoter(HedgePlan plan, StrategyContext context, Parameter target, Parameter faults)
            implements Strategy {
        private static final long LOTS = 300;

        @Override
        public void onQuote(Shard shard) {
            if (faults.get() != 0) {
                throw new IllegalStateException("a simulated strategy fault");
            }
            final Hedging position = context.hedge();
            position.hedgeFills();
            position.set(HedgeSetting.TOLERANCE_LOTS, plan.toleranceLots());
            position.set(HedgeSetting.SLICES, plan.slices());
            position.set(HedgeSetting.MAKER_FOR_NS, plan.makerForNs());
            position.set(HedgeSetting.GIVE_UP_NS, plan.giveUpNs());
            position.set(HedgeSetting.COOLDOWN_NS, plan.cooldownNs());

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
