package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.ProposalDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Proposals;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Halts, and an operator's commands on the shared part. */
final class LegacyCommands implements ExitPolicy.Commands {
    private final SyntheticOrders orders;
    private final StrategyRegistry strategies;
    private final Levels levels;
    private final OrderDesk desk;
    private final ProposalDesk proposalDesk;
    private final Proposals proposals;
    private final ExitRules rules;
    private final OrderLists lists;
    private final SharedTrades shared;
    private final Assignments assignments;

    LegacyCommands(ExitParts parts, OrderLists lists, LegacyTrades trades) {
        orders = parts.state().orders();
        strategies = parts.state().strategies();
        levels = parts.state().levels();
        desk = parts.desk();
        proposalDesk = parts.proposals();
        proposals = new Proposals(parts.state().limits(), orders);
        rules = parts.risk().exitRules();
        this.lists = lists;
        shared = new SharedTrades(orders, desk, lists);
        assignments = new Assignments(orders, desk, shared, trades, parts.out());
    }

    @Override
    public void onHalt(RiskScope scope) {
        if (levels.has(Behaviour.PROTECTED_POSITIONS)) {
            lists.exits.onHalt(scope);
            desk.backstopAgenda().addAll();
        } else {
            desk.cancelAll(scope);
        }
    }

    @Override
    public void onStrategyStopped(RiskScope scope) {
        desk.cancelAll(
                scope,
                order -> levels.has(Behaviour.GUARDED_POSITIONS)
                        && (guards(order) || lists.exits.outlivesStrategy(order)));
    }

    /** Whether it does nothing but close what there is, at a price that somebody chose for that. */
    private static boolean guards(SyntheticOrder order) {
        final Shard shard = order.shard();
        if (shard.owners().isExit(order) || ClosingOrders.isClosing(order)) {
            return true;
        }
        final boolean onlyCloses =
                order.terms().isReduceOnly() || shard.instrument().kind().isSpot();
        final boolean isStop =
                order.terms().type().isTriggered() && order.terms().algorithm() != Algorithm.TWAP && onlyCloses;
        return (isStop || Brackets.isExit(order))
                && !order.isHeld()
                && order.terms().side().sign() * shard.position().lots() < 0;
    }

    @Override
    public void cancelEntries(RiskScope scope) {
        desk.cancelAll(scope, this::isKept);
    }

    private boolean isKept(SyntheticOrder order) {
        final SyntheticOrder partner = orders.findOpen(order.partnerId());
        final SyntheticOrder entry = order.isHeld() ? orders.findOpen(order.parentId()) : null;
        return isExit(order)
                || (partner != null && partner.side() == order.side() && isExit(partner))
                || (entry != null && entry.shard() == order.shard() && entry.side() != order.side());
    }

    private static boolean isExit(SyntheticOrder order) {
        final boolean opposesPosition =
                order.side().sign() * order.shard().position().lots() < 0;
        return guards(order) || (opposesPosition && order.terms().isReduceOnly()) || OwnerStops.isStop(order);
    }

    @Override
    public int resolveOwner(Shard shard, int ownerId) {
        return ownerId == SyntheticOrder.NO_STRATEGY || shard.owners().find(ownerId) != null ? ownerId : NO_OWNER;
    }

    @Override
    public RejectReason setStop(Shard shard, int ownerId, Side side, long lots, long ticks) {
        return shared.setStop(shard, side, lots, ticks);
    }

    @Override
    public RejectReason close(Shard shard, int ownerId, Side side, long lots, boolean isWhole) {
        return shared.close(shard, side, lots, isWhole);
    }

    /** A tick strategy's position is the shared part of its shards, so no other may be trading it. */
    @Override
    public RejectReason exit(StrategySlot slot, boolean isForced) {
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot other = strategies.find(id);
            if (other != null && other.isTradingPositionOf(slot)) {
                return RejectReason.WRONG_STATE;
            }
        }
        RejectReason rejection = RejectReason.NONE;
        for (int i = 0; i < slot.shards().end(); i++) {
            final Shard shard = slot.shards().get(i);
            final long lots = OrderSizes.toStep(shard, shard.owners().sharedLots(shard));
            if (lots != 0 && !isSharedPartClosing(shard)) {
                final RejectReason reason = proposalDesk.openForPortfolio(
                        closeShared(shard, lots).timeInForce(isForced ? TimeInForce.IOC : TimeInForce.GTC));
                rejection = reason == RejectReason.NONE ? rejection : reason;
            }
        }
        return rejection;
    }

    @Override
    public void closeOnLoss(Shard shard, RiskScope scope) {
        final boolean hasAllOwners = scope.kind() != Scope.STRATEGY;
        final long lots = OrderSizes.toStep(shard, shard.owners().sharedLots(shard));
        if ((hasAllOwners || shard.owners().find(scope.id()) == null)
                && OrderSizes.isTradable(shard, -lots)
                && !rules.areSuspended(shard, SyntheticOrder.NO_STRATEGY)
                && !isSharedPartClosing(shard)) {
            proposalDesk.openForPortfolio(closeShared(shard, lots));
        }
    }

    private boolean isSharedPartClosing(Shard shard) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == shard
                    && order.terms().type().isAtMarket()
                    && order.isTriggered()
                    && !order.isHeld()
                    && shard.owners().find(order.strategyId()) == null) {
                return true;
            }
        }
        return false;
    }

    /** A reduce-only market order for the part of a position that no portfolio owns. */
    private Proposal closeShared(Shard shard, long heldLots) {
        proposals.forget();
        final Proposal close = proposals.submit(
                SyntheticOrder.NO_STRATEGY,
                orders.newOrderId(),
                shard,
                heldLots > 0 ? Side.SELL : Side.BUY,
                Math.abs(heldLots));
        close.market().terms().flags(false, true);
        return close;
    }

    @Override
    public RejectReason assign(Shard shard, int fromId, int toId, long lots, long stopTicks) {
        return assignments.assign(shard, fromId, toId, lots, stopTicks);
    }
}
