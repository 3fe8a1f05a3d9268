package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one waiting order for each exit of a leg, at the size of the position. These orders reserve nothing at the venue, so they are
 * moved, resized and cancelled within one input. A triggered one waits until {@link #startTriggered} lets it go.
 *
 * <p>This class has the operations on the orders. Each {@code ExitPolicy} supplies the decisions, which the {@link Rebalancer} calls.
 */
public abstract class ExitOrders implements ExitPolicy.Portfolios {
    protected final ExitKind[] kinds = ExitKind.values();
    protected final EngineClock clock;
    protected final SyntheticOrders orders;
    protected final OrderDesk desk;
    protected final ExitRules rules;

    private final StrategyRuntime strategies;
    private final PortfolioOrders proposer;

    protected ExitOrders(ExitParts parts) {
        clock = parts.state().clock();
        orders = parts.state().orders();
        desk = parts.desk();
        rules = parts.risk().exitRules();
        strategies = parts.strategies();
        proposer = new PortfolioOrders(parts.state().limits(), orders, parts.proposals());
    }

    protected abstract long exitLots(PortfolioLeg leg);

    /** Opens the order for a level, and returns whether it was accepted. */
    protected final boolean submit(PortfolioLeg leg, ExitKind kind) {
        final Exits exits = leg.exits();
        final boolean trails = kind == ExitKind.TRAILING_STOP;
        final Proposal proposal = proposer.begin(leg, -exits.side() * exitLots(leg));
        proposal.terms()
                .type(kind.orderType(), 0)
                .trigger(TriggerBy.QUOTE, trails ? 0 : triggerTicks(leg, kind), trails ? exits.level(kind) : 0);
        if (proposer.decide(proposal) != RejectReason.NONE) {
            return false;
        }
        exits.setOrderId(kind, proposal.orderId());
        return true;
    }

    protected final void retryLater(PortfolioLeg leg) {
        leg.exits().setRetryNs(proposer.wakeAfter(leg, LegTimers.RETRY_NS));
    }

    protected final void startBelowMinimum(PortfolioLeg leg, SyntheticOrder exit) {
        if (exit.sliceTimerId() == Timers.NONE) {
            strategies.note(
                    leg.strategyId(), leg.shard(), "exit delayed: the position is below the venue's minimum order");
            desk.start(exit);
        }
    }

    @Override
    public final void disarm(PortfolioLeg leg) {
        cancelExcept(leg, null);
    }

    protected final void cancelExcept(PortfolioLeg leg, @Nullable SyntheticOrder kept) {
        for (ExitKind kind : kinds) {
            final SyntheticOrder order = open(leg, kind);
            if (order != null && order != kept) {
                cancel(leg, kind, order);
            }
        }
    }

    protected final void cancel(PortfolioLeg leg, ExitKind kind, SyntheticOrder order) {
        forget(leg, kind, order);
        desk.cancel(order);
    }

    protected static void forget(PortfolioLeg leg, ExitKind kind, @Nullable SyntheticOrder order) {
        final Exits exits = leg.exits();
        exits.setOrderId(kind, SyntheticOrder.NONE);
        if (kind == ExitKind.TRAILING_STOP) {
            final boolean goesOn =
                    order != null && exits.level(kind) != 0 && order.side().sign() == -exits.side();
            exits.setBestTicks(order != null && goesOn && !order.awaitsActivation() ? order.extremeTicks() : 0);
        }
    }

    protected final @Nullable SyntheticOrder open(PortfolioLeg leg, ExitKind kind) {
        final long orderId = leg.exits().orderId(kind);
        return orderId == SyntheticOrder.NONE ? null : orders.findOpen(orderId);
    }

    @Override
    public final @Nullable SyntheticOrder triggered(PortfolioLeg leg) {
        for (ExitKind kind : kinds) {
            final SyntheticOrder order = open(leg, kind);
            if (order != null && order.isTriggered()) {
                return order;
            }
        }
        return null;
    }

    /** To be called when no other order of the leg is open, so that the position cannot be closed twice. */
    protected final void startTriggered(PortfolioLeg leg, SyntheticOrder exit) {
        if (exit.state() != OrderState.WAITING || exit.reservedLots() > 0) {
            return;
        }
        if (leg.side() != -exit.side().sign()) {
            desk.cancel(exit);
            return;
        }
        resize(leg, exit);
        if (exit.sliceTimerId() == Timers.NONE) {
            desk.start(exit);
        }
    }

    protected final void resize(PortfolioLeg leg, SyntheticOrder exit) {
        final long lots = exitLots(leg);
        if (exit.leavesLots() != lots) {
            desk.replace(exit, 0, exit.filledLots() + lots);
        }
    }

    protected static boolean awaitsEntry(PortfolioLeg leg, int targetSide, @Nullable SyntheticOrder working) {
        final int side = leg.exits().side();
        if (side == 0) {
            return working != null || leg.firstLimitOrder() != null;
        }
        return targetSide == side || (working != null && working.side().sign() == side);
    }

    protected final void beginTrailing(PortfolioLeg leg, SyntheticOrder order) {
        final Exits exits = leg.exits();
        final long ppm = exits.level(ExitKind.TRAILING_STOP);
        final long ticks = OrderSizes.touchTicks(leg.shard(), -exits.side());
        final long activationTicks = exits.bestTicks() == 0 ? leg.trade().activationTicks() : 0;
        if (activationTicks != 0 && (ticks == 0 || exits.side() * (ticks - activationTicks) < 0)) {
            desk.trailFrom(order, ppm, activationTicks);
        } else {
            final boolean isBest = exits.bestTicks() == 0 || exits.side() * (ticks - exits.bestTicks()) > 0;
            desk.trail(order, ppm, isBest ? ticks : exits.bestTicks());
        }
    }

    /** Rounded to the price step, so that a stop triggers rather sooner. */
    protected static long triggerTicks(PortfolioLeg leg, ExitKind kind) {
        final long step = leg.shard().instrument().priceStepTicks();
        final long level = leg.exits().level(kind);
        return Math.max(1, leg.exits().side() > 0 ? Math.ceilDiv(level, step) : level / step) * step;
    }

    protected static boolean isReached(PortfolioLeg leg, ExitKind kind) {
        final long priceTicks = OrderSizes.touchTicks(leg.shard(), -leg.exits().side());
        final long gainTicks = leg.exits().side() * (priceTicks - triggerTicks(leg, kind));
        return priceTicks > 0 && (kind == ExitKind.STOP_LOSS ? gainTicks <= 0 : gainTicks >= 0);
    }
}
