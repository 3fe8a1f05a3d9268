package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;

/** Keeps hedged positions hedged. A review first updates the {@link Phase}, and then sends the orders that follow from it. */
public final class HedgeDesk {
    /** Market events also cause reviews, so the timer of a blocked position slows down to this fraction of the obstacle's age. */
    private static final long BACKOFF_DIVISOR = 8;

    private final EngineState state;
    private final Hedges hedges;
    private final Margins margins;
    private final PassLimit passes;
    private final OrderDesk desk;
    private final HedgeOrders orders;
    private final HedgePolicies policies;
    private final Balancer balancer;
    private final Slicer slicer;
    private final OwnOrders ownOrders;

    public HedgeDesk(ExitParts parts, Margins margins) {
        state = parts.state();
        hedges = parts.strategies().hedges();
        this.margins = margins;
        passes = parts.passes();
        desk = parts.desk();
        orders = new HedgeOrders(parts, margins);
        balancer = new Balancer(state.clock(), orders);
        policies = new HedgePolicies(parts, orders);
        slicer = new Slicer(state.clock(), orders, policies);
        ownOrders = new OwnOrders(hedges, orders, policies);
        desk.attach(ownOrders);
    }

    /** Reviews the positions that have changed, and returns whether there were any. */
    public boolean work() {
        if (!hedges.hasDue()) {
            return false;
        }
        reviewAll();
        return true;
    }

    private void reviewAll() {
        while (hedges.hasDue()) {
            final HedgedPosition position = hedges.takeDue();
            if (position != null
                    && passes.admits(PassLimit.Loop.HEDGES, position.first().shard())) {
                review(position);
            }
        }
    }

    private void review(HedgedPosition position) {
        final StrategySlot slot = state.strategies().find(position.ownerId());
        final boolean hasLostLeg = slot == null
                || !slot.trades(position.first().shard())
                || !slot.trades(position.second().shard());
        // A release would let the owner's next fills go unhedged.
        final boolean guardsFills = position.hedgesFills
                && slot != null
                && slot.trades(position.first().shard());
        if (hasLostLeg && position.isFlat() && !guardsFills) {
            hedges.release(position.ownerId(), position.first().shard());
            return;
        }
        final RejectReason obstacle = position.obstacle;
        position.obstacle = RejectReason.NONE;
        observe(position, hasLostLeg);
        if (!position.isSuspended) {
            if (orders.areLegsKnown(position) && !awaitsAssignment(position)) {
                balancer.balance(position);
                policies.current().afterBalance(position);
            }
            ownOrders.review(position);
            slicer.work(position, slot != null && slot.state() == StrategyState.RUNNING);
        }
        if (position.obstacle != obstacle && position.obstacle != RejectReason.NONE) {
            position.blockedNs = state.clock().nowNs();
            orders.explain(position);
        }
        schedule(position);
    }

    private void observe(HedgedPosition position, boolean hasLostLeg) {
        balancer.observe(position);
        position.isNearLiquidation =
                isNearLiquidation(position, position.first()) || isNearLiquidation(position, position.second());
        policies.current().observe(position, hasLostLeg);
        position.first().knownUnits = position.first().units();
        position.second().knownUnits = position.second().units();
    }

    private boolean awaitsAssignment(HedgedPosition position) {
        return position.assignedNs != 0
                && state.clock().nowNs() - position.assignedNs < position.get(HedgeSetting.GIVE_UP_NS);
    }

    /** Closing a leg helps only if it is on the side of the venue's position. */
    private boolean isNearLiquidation(HedgedPosition position, HedgeLeg leg) {
        return Long.signum(leg.units()) * Long.signum(leg.shard().position().units()) > 0
                && margins.knownDistancePpm(leg.shard()) < position.get(HedgeSetting.LEAVE_AT_PPM);
    }

    /** Keeps one timer, for the first time at which a decision can change without an input. */
    private void schedule(HedgedPosition position) {
        final long nowNs = state.clock().nowNs();
        long dueNs = earlier(Long.MAX_VALUE, position.first().retryAtNs, 0);
        dueNs = earlier(dueNs, position.second().retryAtNs, 0);
        dueNs = earlier(dueNs, position.mustReduce ? 0 : position.growAtNs, 0);
        dueNs = earlier(dueNs, position.failedNs, position.get(HedgeSetting.COOLDOWN_NS));
        dueNs = earlier(dueNs, position.imbalanceNs, position.get(HedgeSetting.GIVE_UP_NS));
        dueNs = earlier(dueNs, position.assignedNs, position.get(HedgeSetting.GIVE_UP_NS));
        dueNs = earlier(dueNs, position.sliceNs, position.get(HedgeSetting.SLICE_INTERVAL_NS));
        dueNs = earlier(dueNs, position.sliceNs, position.get(HedgeSetting.MAKER_FOR_NS));
        dueNs = earlier(dueNs, position.pricedNs, position.get(HedgeSetting.REPRICE_NS));
        if (position.obstacle != RejectReason.NONE) {
            dueNs = earlier(
                    dueNs,
                    nowNs,
                    Math.max(position.get(HedgeSetting.RETRY_NS), (nowNs - position.blockedNs) / BACKOFF_DIVISOR));
        }
        final Timers timers = state.timers();
        if (dueNs < (position.timerId == Timers.NONE ? Long.MAX_VALUE : timers.deadlineNs(position.timerId))) {
            timers.cancel(position.timerId);
            position.timerId = timers.scheduleBeyondCapacity(
                    dueNs,
                    TimerKind.HEDGE_REVIEW,
                    ((long) position.ownerId() << Integer.SIZE)
                            | position.first().shard().shardId());
        }
    }

    private long earlier(long dueNs, long sinceNs, long delayNs) {
        return sinceNs != 0 && sinceNs + delayNs > state.clock().nowNs() ? Math.min(dueNs, sinceNs + delayNs) : dueNs;
    }

    public void onTimer(long subject) {
        final HedgedPosition position =
                hedges.touch((int) (subject >>> Integer.SIZE), state.shards().get((int) subject));
        if (position != null) {
            position.timerId = Timers.NONE;
        }
    }

    /** Applies an operator's command before the strategy gets it. Returns whether it has ended a pause, or cleared failed hedges. */
    public boolean onCommand(StrategySlot slot, StrategyAction action) {
        boolean wasPaused = false;
        for (int i = 0; i < slot.shards().end(); i++) {
            final HedgedPosition position =
                    hedges.touch(slot.strategyId(), slot.shards().get(i));
            final boolean acts = switch (action) {
                case STOP, PAUSE -> false;
                case START -> slot.isStopped();
                case RESUME -> !slot.isStopped();
                case GRACEFUL_EXIT, FORCE_EXIT -> true;
            };
            if (position != null && acts) {
                wasPaused |= position.isPaused() || (position.hasPhase() && position.failures > 0);
                resume(position, action);
                if (action == StrategyAction.FORCE_EXIT) {
                    close(position, position.leg(slot.shards().get(i)));
                }
            }
        }
        return wasPaused;
    }

    private void resume(HedgedPosition position, StrategyAction action) {
        position.failures = 0;
        position.failedNs = 0;
        position.isSuspended = false;
        position.first().clearFailures();
        position.second().clearFailures();
        if (action == StrategyAction.START) {
            policies.current().onStart(position);
            position.growAtNs = 0;
            position.hedgesFills &= !position.isFlat(); // the new start requests it again, if it still wants it
        } else if (action != StrategyAction.RESUME) {
            policies.current().onExit(position);
        }
    }

    /** Each leg closes by itself. One that cannot raises the alert of a delayed close, which names it. */
    private void close(HedgedPosition position, HedgeLeg leg) {
        position.mustReduce = true;
        if (!leg.isFlat()) {
            desk.policy()
                    .commands()
                    .close(
                            leg.shard(),
                            position.ownerId(),
                            leg.units() > 0 ? Side.SELL : Side.BUY,
                            leg.lotsOf(Math.abs(leg.units())),
                            true);
        }
    }

    public void onLevelRaised() {
        final Slots<HedgedPosition> positions = Hedges.list(state.shards());
        for (int i = 0; i < positions.end(); i++) {
            policies.onLevelRaised(positions.get(i));
        }
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.strategy() instanceof PairStrategy pair) {
                pair.onLevel();
            }
        }
    }

    /** The behaviour level has been raised: the engine takes over the included pairs, with their orders. */
    public void adoptPairs() {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.strategy() instanceof PairStrategy pair) {
                final HedgedPosition position = pair.handOver(!slot.isStopped());
                adoptOrders(position.first());
                adoptOrders(position.second());
                // The operator may have hedged a single leg by hand, and an upgrade must not trade it.
                position.isSuspended =
                        !slot.isActive() && Math.abs(position.imbalanceUnits()) > position.toleratedUnits();
                if (slot.state() == StrategyState.EXITING) {
                    onCommand(slot, pair.isForcedOut() ? StrategyAction.FORCE_EXIT : StrategyAction.GRACEFUL_EXIT);
                }
            }
        }
    }

    private static void adoptOrders(HedgeLeg leg) {
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            if (!order.role().isExit()) {
                order.purpose().setHedgeRole(order.terms().isImmediate() ? HedgeRole.HEDGE : HedgeRole.SLICE);
            }
        }
    }
}
